{{- if not .Values.auth.secret }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace (include "raftwood.adminSecret" .) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}-admin
  labels: {{- include "raftwood.labels" . | nindent 4 }}
  annotations:
    # The volumes outlive the release, and the user with them.
    helm.sh/resource-policy: keep
data:
  password: {{ dig "data" "password" (randAlphaNum 32 | b64enc) $existing | quote }}
{{- end }}
