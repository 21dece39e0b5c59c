{{- $name := include "raftwood.name" . }}
{{- $client := include "raftwood.clientVolume" . | fromYaml }}
{{- range $client.projected.sources }}{{ $_ := set .secret "optional" true }}{{ end }}
{{- $env := list (dict "name" "RAFTWOOD_NODE_NAME" "value" (print $name "-0")) }}
{{- $env = concat $env (include "raftwood.nodeEnv" . | fromYamlArray) (include "raftwood.jobEnv" . | fromYamlArray) }}
{{- $taken := list }}
{{- range $env }}{{ $taken = append $taken .name }}{{ end }}
{{- /* Only literal values: what the others refer to may not exist yet. */}}
{{- range .Values.env }}
{{- if and (hasPrefix "RAFTWOOD_" .name) .value (not (contains "$(" (toString .value))) (not (has .name $taken)) }}
{{- $env = append $env . }}
{{- end }}
{{- end -}}
# Runs prepare.sh. It also precedes the first installation, so it must start without the release's other objects.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-prepare
  labels: {{- include "raftwood.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 2
  # Less than Helm's default timeout, so that no member changes after Helm has given up.
  activeDeadlineSeconds: 270
  podFailurePolicy:
    rules: [{action: FailJob, onExitCodes: {operator: In, values: [5]}}]
  template:
    metadata:
      labels: {{- include "raftwood.labels" . | nindent 8 }}
      annotations:
        settings: |
          {{- (include "raftwood.settings" . | fromJson).file | toYaml | nindent 10 }}
    spec:
      {{- include "raftwood.jobPod" . | nindent 6 }}
      {{- if and (.Values.serviceAccount).name (not (.Values.serviceAccount).create) }}
      serviceAccountName: {{ quote .Values.serviceAccount.name }}
      {{- end }}
      containers:
        - {{ include "raftwood.container" . | indent 10 | trim }}
          command:
            - bash
            - -c
            - |
              {{- .Files.Get "prepare.sh" | trim | nindent 14 }}
            - prepare
          args:
            - {{ $name | quote }}
            - {{ include "raftwood.nodes" . | quote }}
            - {{ include "raftwood.waysToUpgrade" . | quote }}
            {{- if not (or .Values.auth.secret (lookup "v1" "Secret" .Release.Namespace (include "raftwood.adminSecret" .))) }}
            - {{ include "raftwood.newAdminPassword" . | sha256sum | quote }}
            {{- end }}
          env: {{- toYaml $env | nindent 12 }}
          resources: {{ toJson .Values.jobResources }}
          volumeMounts:
            - {name: client, mountPath: /run/raftwood/client, readOnly: true}
            - {name: installed, mountPath: /run/raftwood/installed, readOnly: true}
            - {name: config, mountPath: /etc/raftwood, readOnly: true}
      volumes:
        - {{ toJson $client }}
        - {name: installed, configMap: {name: {{ quote $name }}, optional: true}}
        - name: config
          downwardAPI:
            items: [{path: raftwood.yaml, fieldRef: {fieldPath: "metadata.annotations['settings']"}}]
