# Adds new replicas to the cluster and removes drained ones. If it refuses, Helm leaves the StatefulSet as it is.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-membership
  labels: {{- include "raftwood.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 2
  # Less than Helm's default timeout, so that no member changes after Helm has given up.
  activeDeadlineSeconds: 270
  podFailurePolicy:
    rules: [{action: FailJob, onExitCodes: {operator: In, values: [5]}}]
  template:
    {{- $args := list "admin" "nodes" "reconcile" "--wait" (include "raftwood.nodes" .) }}
    {{- include "raftwood.jobPod" (dict "root" . "args" $args) | nindent 4 }}
