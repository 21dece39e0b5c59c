{{/*
"helm upgrade --reuse-values" keeps the defaults of the chart that was installed. So every value that the chart of 1.0.0
did not have may be missing, and so may its parent.
*/}}

{{- define "raftwood.name" -}}
{{ .Values.fullnameOverride | default (list .Release.Name .Values.nameOverride | compact | join "-") }}
{{- end }}

{{/* Selects the nodes, and not the pods of jobs. A StatefulSet's selector cannot change. */}}
{{- define "raftwood.selector" -}}
app.kubernetes.io/name: raftwood
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/component: node
{{- end }}

{{- define "raftwood.nodeLabels" -}}
{{ merge (include "raftwood.selector" . | fromYaml) (.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{- define "raftwood.labels" -}}
{{ omit (include "raftwood.nodeLabels" . | fromYaml) "app.kubernetes.io/component" | toYaml }}
{{- end }}

{{/* The pods' names, separated by spaces. They are also the nodes' names. */}}
{{- define "raftwood.pods" -}}
{{ range $i := until (int .Values.replicas) }}{{ if $i }} {{ end }}{{ include "raftwood.name" $ }}-{{ $i }}{{ end }}
{{- end }}

{{- define "raftwood.domain" -}}
{{ include "raftwood.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* All nodes, in the form of cluster.initial-nodes. */}}
{{- define "raftwood.nodes" -}}
{{- range $i, $pod := include "raftwood.pods" . | splitList " " }}
{{- $host := printf "%s.%s" $pod (include "raftwood.domain" $) }}
{{- if $i }},{{ end }}{{ $pod }}={{ $host }}:8082/{{ $host }}:9082
{{- end }}
{{- end }}

{{/* Empty without TLS. */}}
{{- define "raftwood.tls" -}}
{{- if and .Values.tls.secret .Values.tls.issuerRef }}{{ fail "set tls.secret or tls.issuerRef, not both" }}{{ end }}
{{- if or .Values.tls.secret .Values.tls.issuerRef }}true{{ end }}
{{- end }}

{{- define "raftwood.tlsChoice" -}}
{{- $name := include "raftwood.name" . }}
{{- $nodes := list }}
{{- $files := list "--from-file=pki/client/ca.crt" }}
{{- range $pod := include "raftwood.pods" . | splitList " " }}
{{- $nodes = append $nodes (printf "%s=%s.%s" $pod $pod (include "raftwood.domain" $)) }}
{{- range list "crt" "key" }}{{ $files = append $files (printf "--from-file=%s.%s=pki/nodes/%s/node.%s" $pod . $pod .) }}{{ end }}
{{- end -}}
without TLS, whoever reaches port 9082 of a pod can change all data. Make certificates, and set tls.secret={{ $name }}-tls:

  raftwood cluster new --out pki --nodes {{ join "," $nodes }}
  kubectl -n {{ .Release.Namespace }} create secret generic {{ $name }}-tls {{ join " " $files }}

With cert-manager, set tls.issuerRef.name instead. To do without TLS, or to keep a cluster that has none, set
settings.insecure=true. A running cluster cannot change between the two.
{{- end }}

{{- define "raftwood.scheme" }}{{ if include "raftwood.tls" . }}https{{ else }}http{{ end }}{{ end }}
{{- define "raftwood.httpPort" }}{{ if include "raftwood.tls" . }}8443{{ else }}8082{{ end }}{{ end }}
{{- define "raftwood.adminSecret" }}{{ .Values.auth.secret | default (printf "%s-admin" (include "raftwood.name" .)) }}{{ end }}
{{- define "raftwood.caSecret" }}{{ .Values.tls.secret | default (printf "%s-0-tls" (include "raftwood.name" .)) }}{{ end }}

{{/* Takes an image's name, and is empty unless its tag names a release before 1.3.0. A digest wins over the tag. */}}
{{- define "raftwood.tooOld" -}}
{{ if regexMatch ":v?1[.][0-2]([.]0)?([-_][^/@]*)?$" . }}true{{ end }}
{{- end }}

{{- define "raftwood.waysToUpgrade" -}}
{{- $kubectl := print "kubectl -n " .Release.Namespace }}
{{- $name := include "raftwood.name" . -}}
This chart replaces pods one at a time only from 1.3.0 at feature level 9. Nothing was changed.
Either upgrade to 1.3.0 with that release's chart, run "{{ $kubectl }} exec {{ $name }}-0 -- raftwood admin level raise", and repeat this upgrade.
Or take a backup, stop all nodes with "{{ $kubectl }} scale statefulset/{{ $name }} --replicas=0", and repeat this upgrade once the pods are gone. There is then no way back below 1.3.0.
See docs/operations/kubernetes.md, Upgrade.
{{- end }}

{{/* Empty without a user for applications. Who brings the admin's Secret may be unable to keep a generated one. */}}
{{- define "raftwood.appSecret" -}}
{{- if (.Values.auth.app).user }}
{{- if .Values.auth.app.secret }}{{ .Values.auth.app.secret }}
{{- else if not .Values.auth.secret }}{{ include "raftwood.name" . }}-app
{{- end }}
{{- end }}
{{- end }}

{{/* The same in all templates of one rendering. */}}
{{- define "raftwood.newAdminPassword" -}}
{{- $_ := .newAdminPassword | default (randAlphaNum 32) | set . "newAdminPassword" }}
{{- .newAdminPassword }}
{{- end }}

{{- define "raftwood.serviceAccount" -}}
{{- with .Values.serviceAccount }}
{{- if .name }}{{ .name }}{{ else if .create }}{{ include "raftwood.name" $ }}{{ end }}
{{- end }}
{{- end }}

{{- define "raftwood.backupMaxAge" -}}
{{- $schedule := trim .Values.backup.schedule }}
{{- if .Values.backup.maxAge }}{{ .Values.backup.maxAge }}
{{- else if regexMatch "(@hourly|@daily|@midnight|( +[*?]){3})$" $schedule }}26h
{{- else if regexMatch "(@weekly|( +[*?]){2} +[^ ]+)$" $schedule }}8d
{{- else if regexMatch "(@monthly| [*?] +[^ ]+)$" $schedule }}32d
{{- else }}367d
{{- end }}
{{- end }}
