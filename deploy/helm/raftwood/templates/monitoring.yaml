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
spec: {{- .Files.Get "alerts.yml" | fromYaml | toYaml | nindent 2 }}
{{- end }}
