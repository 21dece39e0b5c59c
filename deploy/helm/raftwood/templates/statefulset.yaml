{{- $tls := include "raftwood.tls" . }}
{{- $scheme := include "raftwood.scheme" . }}
{{- $port := include "raftwood.httpPort" . }}
{{- $host := printf "$(RAFTWOOD_NODE_NAME).%s" (include "raftwood.domain" .) }}
{{- $zone := include "raftwood.zoneSource" . }}
{{- $selector := dict "matchLabels" (include "raftwood.selector" . | fromYaml) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "raftwood.name" . | quote }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "raftwood.name" . }}-nodes
  # No node is ready without the others. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  selector: {{ toJson $selector }}
  template:
    metadata:
      {{- $labels := merge dict $selector.matchLabels (.Values.podLabels | default dict) (.Values.commonLabels | default dict) }}
      labels: {{- toYaml $labels | nindent 8 }}
      annotations:
        # Not of the whole file: a new list of nodes needs no restart.
        checksum/settings: {{ list .Chart.Version .Values.settings | toJson | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "raftwood.pod" . | nindent 6 }}
      {{- with include "raftwood.serviceAccount" . }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      terminationGracePeriodSeconds: {{ include "raftwood.gracePeriod" . }}
      affinity:
        {{- with .Values.affinity }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- if not (hasKey (.Values.affinity | default dict) "podAntiAffinity") }}
        podAntiAffinity:
          {{- $term := dict "topologyKey" .Values.antiAffinity.topologyKey "labelSelector" $selector | toJson }}
          {{- if .Values.antiAffinity.required }}
          requiredDuringSchedulingIgnoredDuringExecution: [{{ $term }}]
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {{ $term }}}]
          {{- end }}
        {{- end }}
      {{- with (include "raftwood.spreadConstraints" . | fromJson).all }}
      topologySpreadConstraints:
        {{- range . }}
        - {{ include "raftwood.override" (list (dict "labelSelector" $selector) .) }}
        {{- end }}
      {{- end }}
      {{- if eq $zone "host" }}
      initContainers:
        - {{ include "raftwood.zoneContainer" . | indent 10 | trim }}
      {{- end }}
      containers:
        - {{ include "raftwood.container" . | indent 10 | trim }}
          env:
            - {name: RAFTWOOD_NODE_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- include "raftwood.nodeEnv" . | nindent 12 }}
            {{- if eq $zone "pod" }}
            - name: RAFTWOOD_NODE_ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['{{ include "raftwood.zoneLabel" . }}']"}}
            {{- end }}
            # For "kubectl exec".
            - {name: RAFTWOOD_ENDPOINTS, value: "{{ $scheme }}://{{ $host }}:{{ $port }}"}
            {{- include "raftwood.clientEnv" . | nindent 12 }}
            {{- with .Values.env }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: http, containerPort: {{ $port }}}
            - {name: redis, containerPort: 6379}
            - {name: raft, containerPort: 9082}
            - {name: sentinel, containerPort: 26379}
            {{- if .Values.clusterPort }}
            - {name: cluster, containerPort: 7000}
            {{- end }}
          {{- if .Values.maintenance }}
          # Process 1 ignores SIGTERM unless it has a handler.
          command: [bash, -c, "trap exit TERM; sleep infinity & wait"]
          {{- else }}
          {{- if eq $zone "host" }}
          command:
            - bash
            - -c
            - RAFTWOOD_NODE_ZONE=$$(</run/raftwood/zone/name) exec raftwood server --config /etc/raftwood/raftwood.yaml
          {{- end }}
          startupProbe:
            httpGet: {path: /livez, port: http, scheme: {{ upper $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /livez, port: http, scheme: {{ upper $scheme }}}
            timeoutSeconds: 5
            failureThreshold: 6
          {{- end }}
          readinessProbe:
            httpGet: {path: "/readyz?voter&own", port: http, scheme: {{ upper $scheme }}}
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
            {{- if include "raftwood.appSecret" . }}
            - {name: app, mountPath: /run/raftwood/app, readOnly: true}
            {{- end }}
            {{- if eq $zone "host" }}
            - {name: zone, mountPath: /run/raftwood/zone, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - {name: cache, emptyDir: {medium: Memory, sizeLimit: {{ .Values.storage.cacheSize }}}}
        - {name: config, configMap: {name: {{ include "raftwood.name" . | quote }}}}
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
        {{- with include "raftwood.appSecret" . }}
        - name: app
          projected:
            defaultMode: 0440
            sources: [{secret: {name: {{ quote . }}, items: [{key: password, path: password}]}}]
        {{- end }}
        {{- if eq $zone "host" }}{{ include "raftwood.zoneVolumes" . | nindent 8 }}{{ end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.storage.size }}}}
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
