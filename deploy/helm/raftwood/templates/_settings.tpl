{{- define "raftwood.ownSettings" -}}
node: {data-dir: /var/lib/raftwood/data}
raft: {port: 9082}
cache: {directory: /dev/shm/raftwood}
auth: {enabled: true, admin-password-file: /run/raftwood/client/password}
cluster:
  initial-nodes: {{ include "raftwood.nodes" . | quote }}
{{- if include "raftwood.tls" . }}
http: {host: 0.0.0.0, port: 8082, plain: false}
https: {port: 8443}
redis: {tls-port: 6379, sentinel-tls-port: 26379}
tls: {ca: /run/raftwood/client/ca.crt}
{{- else }}
http: {host: 0.0.0.0, port: 8082}
redis: {port: 6379, sentinel-port: 26379}
insecure: true
{{- end }}
{{- end }}

{{/*
All settings by their dotted keys, as JSON: {file: {...}, variables: {...}}.

A pod that restarts during an upgrade keeps its image and variables, but reads the new ConfigMap, and would reject a
setting that it does not know. So every new setting is a variable. It stays one in later charts, or a pod that restarts
during a rollback would find it in neither place.
*/}}
{{- define "raftwood.settings" -}}
{{- $defaults := dict "node.drain-delay" "10s" }}
{{- $own := include "raftwood.ownSettings" . | fromYaml }}
{{- if .Values.clusterPort }}
  {{- $_ := set $own.redis (empty (include "raftwood.tls" .) | ternary "cluster-port" "cluster-tls-port") 7000 }}
{{- end }}
{{- if include "raftwood.appSecret" . }}
  {{- $_ := set $own.auth "app-user" .Values.auth.app.user }}
  {{- $_ := set $own.auth "app-password-file" "/run/raftwood/app/password" }}
{{- end }}
{{- $all := dict }}
{{- range list $defaults .Values.settings $own }}
  {{- range $name, $section := . }}
    {{- if kindIs "map" $section }}
      {{- range $key, $value := $section }}{{ $_ := set $all (print $name "." $key) $value }}{{ end }}
    {{- else }}
      {{- $_ := set $all $name $section }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $newer := "^(auth.app-|cluster.(founding-|level-)|history[.]|node.(drain-delay|zone)|redis.(announce-|cluster-|master-name|sentinel-|work-max)|storage.read-)" }}
{{- $file := dict }}
{{- $variables := dict }}
{{- range $key, $value := $all }}
  {{- if not (kindIs "invalid" $value) }}
    {{- $_ := set (regexMatch $newer $key | ternary $variables $file) $key $value }}
  {{- end }}
{{- end }}
{{- dict "file" $file "variables" $variables | toJson }}
{{- end }}

{{/* The variables that configure the node RAFTWOOD_NODE_NAME, but for those of the value "env". */}}
{{- define "raftwood.nodeEnv" -}}
- {name: RAFTWOOD_RAFT_HOST, value: "$(RAFTWOOD_NODE_NAME).{{ include "raftwood.domain" . }}"}
{{- if include "raftwood.tls" . }}
- {name: RAFTWOOD_TLS_CERTIFICATE, value: "/run/raftwood/tls/$(RAFTWOOD_NODE_NAME).crt"}
- {name: RAFTWOOD_TLS_KEY, value: "/run/raftwood/tls/$(RAFTWOOD_NODE_NAME).key"}
{{- end }}
{{- $given := list }}
{{- range .Values.env }}{{ $given = append $given .name }}{{ end }}
{{- range $key, $value := (include "raftwood.settings" . | fromJson).variables }}
{{- $name := print "RAFTWOOD_" $key | upper | replace "." "_" | replace "-" "_" }}
{{- if not (has $name $given) }}
- {name: {{ $name }}, value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}}
{{- end }}
{{- end }}
{{- end }}

{{/* A node ends within 40 s plus its drain delay. */}}
{{- define "raftwood.gracePeriod" -}}
{{- $delay := get (include "raftwood.settings" . | fromJson).variables "node.drain-delay" | toString }}
{{- range .Values.env }}{{ if eq .name "RAFTWOOD_NODE_DRAIN_DELAY" }}{{ $delay = .value | default "5m" }}{{ end }}{{ end }}
{{- $unit := get (dict "ms" 1 "s" 1000 "h" 3600000 "d" 86400000) (lower $delay | regexFind "[a-z]+") | default 60000 }}
{{- div (regexFind "[0-9.]+" $delay | float64 | mulf $unit | int) 1000 | add 45 }}
{{- end }}
