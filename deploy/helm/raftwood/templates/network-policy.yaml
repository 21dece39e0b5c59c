{{- if .Values.networkPolicy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "raftwood.name" . | quote }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "raftwood.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: {{ include "raftwood.httpPort" . }}}, {port: 6379}, {port: 26379}{{ if .Values.clusterPort }}, {port: 7000}{{ end }}]
    - ports: [{port: 9082}]
      from:
        - podSelector:
            matchLabels: {{- include "raftwood.selector" . | nindent 14 }}
{{- end }}
