{{- $tls := include "raftwood.tls" . }}
{{- $scheme := include "raftwood.scheme" . }}
{{- $port := include "raftwood.httpPort" . }}
{{- $host := printf "$(RAFTWOOD_NODE_NAME).%s" (include "raftwood.domain" .) }}
{{- $selector := dict "matchLabels" (include "raftwood.nodeLabels" . | fromYaml) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}-nodes
  # No node is ready without the others. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  selector: {{ toJson $selector }}
  template:
    metadata:
      labels: {{- include "raftwood.nodeLabels" . | nindent 8 }}
      annotations:
        # Not of the whole file: a new list of nodes needs no restart.
        checksum/settings: {{ list .Chart.Version .Values.settings | toJson | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "raftwood.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 45
      affinity:
        podAntiAffinity:
          {{- $term := dict "topologyKey" .Values.antiAffinity.topologyKey "labelSelector" $selector | toJson }}
          {{- if .Values.antiAffinity.required }}
          requiredDuringSchedulingIgnoredDuringExecution: [{{ $term }}]
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {{ $term }}}]
          {{- end }}
      containers:
        - {{ include "raftwood.container" . | indent 10 | trim }}
          env:
            - {name: RAFTWOOD_NODE_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: RAFTWOOD_RAFT_HOST, value: "{{ $host }}"}
            {{- if $tls }}
            - {name: RAFTWOOD_TLS_CERTIFICATE, value: "/run/raftwood/tls/$(RAFTWOOD_NODE_NAME).crt"}
            - {name: RAFTWOOD_TLS_KEY, value: "/run/raftwood/tls/$(RAFTWOOD_NODE_NAME).key"}
            {{- end }}
            # For "kubectl exec".
            - {name: RAFTWOOD_ENDPOINTS, value: "{{ $scheme }}://{{ $host }}:{{ $port }}"}
            {{- include "raftwood.clientEnv" . | nindent 12 }}
            {{- with .Values.env }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: http, containerPort: {{ $port }}}
            - {name: redis, containerPort: 6379}
            - {name: raft, containerPort: 9082}
          startupProbe:
            httpGet: {path: /livez, port: http, scheme: {{ upper $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /livez, port: http, scheme: {{ upper $scheme }}}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: "/readyz?voter", port: http, scheme: {{ upper $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            # An election must not take all pods out of the services.
            failureThreshold: 5
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/raftwood}
            - {name: cache, mountPath: /dev/shm}
            - {name: config, mountPath: /etc/raftwood, readOnly: true}
            - {name: client, mountPath: /run/raftwood/client, readOnly: true}
            {{- if $tls }}
            - {name: tls, mountPath: /run/raftwood/tls, readOnly: true}
            {{- end }}
      volumes:
        - {name: cache, emptyDir: {medium: Memory, sizeLimit: {{ .Values.storage.cacheSize }}}}
        - {name: config, configMap: {name: {{ .Release.Name }}}}
        - {{ include "raftwood.clientVolume" . | indent 10 | trim }}
        {{- if $tls }}
        - name: tls
          projected:
            defaultMode: 0440
            sources:
              {{- if .Values.tls.secret }}
              - secret: {name: {{ .Values.tls.secret }}}
              {{- else }}
              {{- range include "raftwood.pods" . | splitList " " }}
              - secret: {name: {{ . }}-tls, items: [{key: tls.crt, path: {{ . }}.crt}, {key: tls.key, path: {{ . }}.key}]}
              {{- end }}
              {{- end }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.storage.size }}}}
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
