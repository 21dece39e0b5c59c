{{- $generated := dict }}
{{- if not .Values.auth.secret }}
{{- $_ := set $generated (include "raftwood.adminSecret" .) (include "raftwood.newAdminPassword" .) }}
{{- end }}
{{- if and (include "raftwood.appSecret" .) (not (.Values.auth.app).secret) }}
{{- $_ := set $generated (include "raftwood.appSecret" .) (randAlphaNum 32) }}
{{- end }}
{{- range $name, $password := $generated }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "raftwood.labels" $ | nindent 4 }}
  annotations:
    # The volumes outlive the release, and the user with them.
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
data:
  password: {{ lookup "v1" "Secret" $.Release.Namespace $name | dig "data" "password" (b64enc $password) | quote }}
{{- end }}
