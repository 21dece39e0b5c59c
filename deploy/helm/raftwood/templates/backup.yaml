{{- if .Values.backup.claim }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-backup
  labels: {{- include "raftwood.labels" . | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A pod that never starts would hold up all later backups.
      activeDeadlineSeconds: 82800
      template:
        {{- $args := list "backup" "rotate" "/backups" "--keep" (toString .Values.backup.keep) }}
        {{- include "raftwood.jobPod" (dict "root" . "args" $args "claim" .Values.backup.claim) | nindent 8 }}
{{- end }}
