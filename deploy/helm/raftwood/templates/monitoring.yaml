{{- if .Values.monitoring.enabled }}
{{- $labels := merge (include "raftwood.labels" . | fromYaml) (.Values.monitoring.labels | default dict) | toJson }}
{{- $secret := required "monitoring.enabled needs monitoring.secret" .Values.monitoring.secret }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "raftwood.name" . | quote }}
  labels: {{ $labels }}
spec:
  # The alerts expect the job "raftwood".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels: {{- include "raftwood.selector" . | nindent 6 }}
  endpoints:
    - port: http
      scheme: {{ include "raftwood.scheme" . }}
      basicAuth:
        username: {name: {{ $secret }}, key: username}
        password: {name: {{ $secret }}, key: password}
      {{- if include "raftwood.tls" . }}
      tlsConfig:
        ca: {secret: {name: {{ include "raftwood.caSecret" . }}, key: ca.crt}}
      {{- end }}
      # By name: certificates have no pod addresses, and the label "instance" should outlive a pod.
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: __address__
          replacement: "${1}.{{ include "raftwood.domain" . }}:{{ include "raftwood.httpPort" . }}"
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "raftwood.name" . | quote }}
  labels: {{ $labels }}
spec:
  groups: {{- (.Files.Get "alerts.yml" | fromYaml).groups | toYaml | nindent 4 }}
    {{- if and .Values.backup.claim (ne (include "raftwood.backupMaxAge" .) "0") }}
    # The cluster learns of the schedule from the job, which may never start.
    - name: raftwood-backup-job
      rules:
        - alert: RaftwoodBackupOverdue
          expr: max(raftwood_backup_due_timestamp_seconds{namespace="{{ .Release.Namespace }}", pod=~"{{ include "raftwood.name" . }}-[0-9]+"}) == 0
          for: {{ include "raftwood.backupMaxAge" . }}
          labels: {severity: warning}
          annotations:
            summary: The backup job has never reached the cluster
            runbook: docs/operations/runbook.md#raftwoodbackupoverdue
    {{- end }}
{{- end }}
