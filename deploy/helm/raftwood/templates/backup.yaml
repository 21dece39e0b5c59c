{{- if .Values.backup.claim }}
{{- $upload := .Values.backup.upload | default dict }}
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
          initContainers:
            - {{ set (include "raftwood.container" . | fromYaml) "name" "user" | toYaml | indent 14 | trim }}
              command:
                - bash
                - -c
                - |
                  {{- .Files.Get "backup-user.sh" | trim | nindent 18 }}
                - backup-user
              args: [raftwood, backup-job, /run/raftwood/job]
              env: {{- include "raftwood.jobEnv" . | nindent 16 }}
              resources: {{ toJson .Values.jobResources }}
              volumeMounts:
                - {name: client, mountPath: /run/raftwood/client, readOnly: true}
                - {name: login, mountPath: /run/raftwood/job}
          {{- with $upload.rcloneImage }}
            - name: rclone
              image: {{ quote . }}
              command: [cp, /usr/local/bin/rclone, /etc/ssl/certs/ca-certificates.crt, /opt/rclone]
              securityContext: {{ (include "raftwood.container" $ | fromYaml).securityContext | toJson }}
              resources: {{ toJson $.Values.jobResources }}
              volumeMounts: [{name: rclone, mountPath: /opt/rclone}]
          {{- end }}
          containers:
            - {{ include "raftwood.container" . | indent 14 | trim }}
              {{- /* Kubernetes expands $(NAME) in arguments, and reads $$ as $. */}}
              args: [backup, rotate, /backups, --keep, {{ quote .Values.backup.keep }}
                {{- with $upload.command }}, --upload, {{ replace "$" "$$" . | quote }}{{ end }}]
              env: {{- include "raftwood.jobEnv" . | replace "value: admin}" "value: backup-job}" | nindent 16 }}
                - {name: RAFTWOOD_BACKUP_MAX_AGE, value: {{ include "raftwood.backupMaxAge" . | quote }}}
                {{- if $upload.rcloneImage }}
                - {name: PATH, value: "/opt/rclone:/usr/local/bin:/usr/bin:/bin"}
                - {name: SSL_CERT_FILE, value: /opt/rclone/ca-certificates.crt}
                {{- end }}
              {{- with $upload.secret }}
              envFrom: [{secretRef: {name: {{ quote . }}}}]
              {{- end }}
              resources: {{ toJson .Values.jobResources }}
              volumeMounts:
                - {name: login, mountPath: /run/raftwood/client, readOnly: true}
                - {name: backups, mountPath: /backups}
                {{- if $upload.command }}
                - {name: tmp, mountPath: /tmp}
                {{- end }}
                {{- if $upload.rcloneImage }}
                - {name: rclone, mountPath: /opt/rclone, readOnly: true}
                {{- end }}
          volumes:
            - {{ include "raftwood.clientVolume" . | indent 14 | trim }}
            - {name: login, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
            - {name: backups, persistentVolumeClaim: {claimName: {{ quote .Values.backup.claim }}}}
            {{- if $upload.command }}
            - {name: tmp, emptyDir: {}}
            {{- end }}
            {{- if $upload.rcloneImage }}
            - {name: rclone, emptyDir: {}}
            {{- end }}
{{- end }}
