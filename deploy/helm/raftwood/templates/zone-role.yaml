{{- if eq (include "raftwood.zoneSource" .) "host" }}
{{- $account := include "raftwood.serviceAccount" . | required "zones.kubectlImage needs serviceAccount.create or serviceAccount.name" }}
{{- $name := printf "%s.%s.zone" (include "raftwood.name" .) .Release.Namespace }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ quote $name }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
rules: [{apiGroups: [""], resources: [nodes], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ quote $name }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ quote $name }}}
subjects: [{kind: ServiceAccount, name: {{ quote $account }}, namespace: {{ quote .Release.Namespace }}}]
{{- end }}
