apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "raftwood.name" . | quote }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
data:
  raftwood.yaml: |
    {{- (include "raftwood.settings" . | fromJson).file | toYaml | nindent 4 }}
