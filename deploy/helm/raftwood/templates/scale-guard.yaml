{{- if .Values.scaleGuard }}
{{- $name := printf "%s.%s.raftwood-scale" (include "raftwood.name" .) .Release.Namespace }}
# "kubectl scale" and autoscalers would bypass the hook that changes the members. Stopping all nodes is harmless.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ quote .Release.Namespace }}}
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets/scale]
        resourceNames: [{{ quote (include "raftwood.name" .) }}]
  validations:
    - expression: "!has(object.spec.replicas) || object.spec.replicas in [0, {{ .Values.replicas }}]"
      message: "change the number of nodes with: helm upgrade --set replicas=N"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels: {{- include "raftwood.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
