{{- define "raftwood.settings" -}}
node: {data-dir: /var/lib/raftwood/data}
raft: {port: 9082}
cache: {directory: /dev/shm/raftwood}
auth: {enabled: true, admin-password-file: /run/raftwood/client/password}
cluster:
  initial-nodes: {{ include "raftwood.nodes" . | quote }}
{{- if include "raftwood.tls" . }}
http: {host: 0.0.0.0, port: 8082, plain: false}
https: {port: 8443}
redis: {tls-port: 6379}
tls: {ca: /run/raftwood/client/ca.crt}
{{- else }}
http: {host: 0.0.0.0, port: 8082}
redis: {port: 6379}
insecure: true
{{- end }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
data:
  raftwood.yaml: |
    {{- include "raftwood.settings" . | fromYaml | mergeOverwrite (deepCopy .Values.settings) | toYaml | nindent 4 }}
