apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "raftwood.name" . | quote }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "raftwood.selector" . | nindent 6 }}
