{{- if .Values.backup.claim }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "raftwood.name" . }}-backup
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
        metadata:
          labels: {{- include "raftwood.labels" . | nindent 12 }}
        spec:
          {{- include "raftwood.jobPod" . | nindent 10 }}
          {{- with include "raftwood.serviceAccount" . }}
          serviceAccountName: {{ quote . }}
          {{- end }}
          containers:
            - {{ include "raftwood.container" . | indent 14 | trim }}
              args: [backup, rotate, /backups, --keep, {{ quote .Values.backup.keep }}]
              env: {{- include "raftwood.jobEnv" . | nindent 16 }}
              resources: {{ toJson .Values.jobResources }}
              volumeMounts:
                - {name: client, mountPath: /run/raftwood/client, readOnly: true}
                - {name: backups, mountPath: /backups}
          volumes:
            - {{ include "raftwood.clientVolume" . | indent 14 | trim }}
            - {name: backups, persistentVolumeClaim: {claimName: {{ quote .Values.backup.claim }}}}
{{- end }}
