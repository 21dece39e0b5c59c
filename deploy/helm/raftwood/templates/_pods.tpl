{{/* Takes a list of two dicts. Unlike with "merge", false and 0 in the second win, and null removes a key. */}}
{{- define "raftwood.override" -}}
{{- $result := first . }}
{{- range $key, $value := last . }}
{{- if kindIs "invalid" $value }}{{ $_ := unset $result $key }}{{ else }}{{ $_ := set $result $key $value }}{{ end }}
{{- end }}
{{- toJson $result }}
{{- end }}

{{- define "raftwood.podSecurity" -}}
runAsNonRoot: true
runAsUser: 900
runAsGroup: 900
fsGroup: 900
fsGroupChangePolicy: OnRootMismatch
seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "raftwood.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: {drop: [ALL]}
{{- end }}

{{/* What the pods of nodes and jobs share. */}}
{{- define "raftwood.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- $security := include "raftwood.podSecurity" . | fromYaml }}
securityContext: {{ include "raftwood.override" (list $security .Values.podSecurityContext) }}
{{- end }}

{{- define "raftwood.container" -}}
name: raftwood
{{- with .Values.image }}
image: "{{ .repository }}:{{ .tag | default $.Chart.AppVersion }}{{ with .digest }}@{{ . }}{{ end }}"
imagePullPolicy: {{ .pullPolicy }}
{{- end }}
{{- $security := include "raftwood.containerSecurity" . | fromYaml }}
securityContext: {{ include "raftwood.override" (list $security .Values.securityContext) }}
{{- end }}

{{/* The variables with which commands log in as admin, and the volume that they name. */}}
{{- define "raftwood.clientEnv" -}}
- {name: RAFTWOOD_USER, value: admin}
- {name: RAFTWOOD_PASSWORD_FILE, value: /run/raftwood/client/password}
{{- if include "raftwood.tls" . }}
- {name: RAFTWOOD_CA, value: /run/raftwood/client/ca.crt}
{{- end }}
{{- end }}

{{- define "raftwood.clientVolume" -}}
name: client
projected:
  defaultMode: 0440
  sources:
    - secret: {name: {{ include "raftwood.adminSecret" . }}, items: [{key: password, path: password}]}
    {{- if include "raftwood.tls" . }}
    - secret: {name: {{ include "raftwood.caSecret" . }}, items: [{key: ca.crt, path: ca.crt}]}
    {{- end }}
{{- end }}

{{- define "raftwood.jobEnv" -}}
{{- $endpoints := list }}
{{- range include "raftwood.pods" . | splitList " " }}
{{- $host := printf "%s.%s" . (include "raftwood.domain" $) }}
{{- $endpoints = printf "%s://%s:%s" (include "raftwood.scheme" $) $host (include "raftwood.httpPort" $) | append $endpoints }}
{{- end -}}
{{ include "raftwood.clientEnv" . }}
- {name: RAFTWOOD_ENDPOINTS, value: {{ join "," $endpoints | quote }}}
- {name: RAFTWOOD_JAVA_OPTS, value: "-XX:MaxRAMPercentage=70"}
{{- end }}

{{- define "raftwood.jobPod" -}}
{{ include "raftwood.pod" . }}
restartPolicy: Never
{{- with (.Values.affinity).nodeAffinity }}
affinity: {nodeAffinity: {{ toJson . }}}
{{- end }}
{{- end }}
