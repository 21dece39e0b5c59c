{{- define "raftwood.labels" -}}
app.kubernetes.io/name: raftwood
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Selects the nodes, and not the pods of jobs. */}}
{{- define "raftwood.nodeLabels" -}}
{{ include "raftwood.labels" . }}
app.kubernetes.io/component: node
{{- end }}

{{/* The pods' names, separated by spaces. They are also the nodes' names. */}}
{{- define "raftwood.pods" -}}
{{ range $i := until (int .Values.replicas) }}{{ if $i }} {{ end }}{{ $.Release.Name }}-{{ $i }}{{ end }}
{{- end }}

{{- define "raftwood.domain" -}}
{{ .Release.Name }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* All nodes, in the form of cluster.initial-nodes. */}}
{{- define "raftwood.nodes" -}}
{{- range $i, $pod := include "raftwood.pods" . | splitList " " }}
{{- $host := printf "%s.%s" $pod (include "raftwood.domain" $) }}
{{- if $i }},{{ end }}{{ $pod }}={{ $host }}:8082/{{ $host }}:9082
{{- end }}
{{- end }}

{{/* Empty without TLS. */}}
{{- define "raftwood.tls" -}}
{{- if and .Values.tls.secret .Values.tls.issuerRef }}{{ fail "set tls.secret or tls.issuerRef, not both" }}{{ end }}
{{- if or .Values.tls.secret .Values.tls.issuerRef }}true{{ end }}
{{- end }}

{{- define "raftwood.scheme" }}{{ if include "raftwood.tls" . }}https{{ else }}http{{ end }}{{ end }}
{{- define "raftwood.httpPort" }}{{ if include "raftwood.tls" . }}8443{{ else }}8082{{ end }}{{ end }}
{{- define "raftwood.adminSecret" }}{{ .Values.auth.secret | default (printf "%s-admin" .Release.Name) }}{{ end }}
{{- define "raftwood.caSecret" }}{{ .Values.tls.secret | default (printf "%s-0-tls" .Release.Name) }}{{ end }}

{{/* What the pods of nodes and jobs share. */}}
{{- define "raftwood.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
securityContext:
  runAsNonRoot: true
  runAsUser: 900
  runAsGroup: 900
  fsGroup: 900
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "raftwood.container" -}}
name: raftwood
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* The variables with which commands log in as admin, and the volume that they name. */}}
{{- define "raftwood.clientEnv" -}}
- {name: RAFTWOOD_USER, value: admin}
- {name: RAFTWOOD_PASSWORD_FILE, value: /run/raftwood/client/password}
{{- if include "raftwood.tls" . }}
- {name: RAFTWOOD_CA, value: /run/raftwood/client/ca.crt}
{{- end }}
{{- end }}

{{- define "raftwood.clientVolume" -}}
name: client
projected:
  defaultMode: 0440
  sources:
    - secret: {name: {{ include "raftwood.adminSecret" . }}, items: [{key: password, path: password}]}
    {{- if include "raftwood.tls" . }}
    - secret: {name: {{ include "raftwood.caSecret" . }}, items: [{key: ca.crt, path: ca.crt}]}
    {{- end }}
{{- end }}

{{/* The pod template of a job. Takes a dict: root, args, and optionally a claim to mount at /backups. */}}
{{- define "raftwood.jobPod" -}}
{{- $root := .root }}
{{- $endpoints := list }}
{{- range include "raftwood.pods" $root | splitList " " }}
{{- $host := printf "%s.%s" . (include "raftwood.domain" $root) }}
{{- $endpoints = printf "%s://%s:%s" (include "raftwood.scheme" $root) $host (include "raftwood.httpPort" $root) | append $endpoints }}
{{- end -}}
metadata:
  labels: {{- include "raftwood.labels" $root | nindent 4 }}
spec:
  {{- include "raftwood.pod" $root | nindent 2 }}
  restartPolicy: Never
  containers:
    - {{ include "raftwood.container" $root | indent 6 | trim }}
      args: {{ toJson .args }}
      env:
        {{- include "raftwood.clientEnv" $root | nindent 8 }}
        - {name: RAFTWOOD_ENDPOINTS, value: {{ join "," $endpoints | quote }}}
        - {name: RAFTWOOD_JAVA_OPTS, value: "-XX:MaxRAMPercentage=70"}
      resources: {{ toJson $root.Values.jobResources }}
      volumeMounts:
        - {name: client, mountPath: /run/raftwood/client, readOnly: true}
        {{- if .claim }}
        - {name: backups, mountPath: /backups}
        {{- end }}
  volumes:
    - {{ include "raftwood.clientVolume" $root | indent 6 | trim }}
    {{- if .claim }}
    - {name: backups, persistentVolumeClaim: {claimName: {{ quote .claim }}}}
    {{- end }}
{{- end }}
