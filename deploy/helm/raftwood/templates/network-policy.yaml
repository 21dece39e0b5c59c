{{- if .Values.networkPolicy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "raftwood.nodeLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: {{ include "raftwood.httpPort" . }}}, {port: 6379}]
    - ports: [{port: 9082}]
      from:
        - podSelector:
            matchLabels: {{- include "raftwood.nodeLabels" . | nindent 14 }}
{{- end }}
