{{- if .Values.tls.issuerRef }}
{{- range include "raftwood.pods" . | splitList " " }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ . }}
  labels: {{- include "raftwood.labels" $ | nindent 4 }}
spec:
  secretName: {{ . }}-tls
  issuerRef: {{ toJson $.Values.tls.issuerRef }}
  commonName: {{ . }}
  uris: ["raftwood://node/{{ . }}"]
  dnsNames:
    - {{ . }}.{{ include "raftwood.domain" $ }}
    {{- range list "http" "redis" }}
    - {{ include "raftwood.name" $ }}-{{ . }}
    - {{ include "raftwood.name" $ }}-{{ . }}.{{ $.Release.Namespace }}.svc
    - {{ include "raftwood.name" $ }}-{{ . }}.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}
    {{- end }}
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, rotationPolicy: Always}
  # Before the alert fires, which is 30 days before the end.
  renewBefore: 960h
{{- end }}
{{- end }}
