{{- $name := include "raftwood.name" . }}
{{- $remedy := "choose another release name, or set fullnameOverride" }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" $name) }}
{{- fail (printf "the name %q must begin with a letter and have only a-z, 0-9 and inner hyphens, as a Service's: %s" $name $remedy) }}
{{- end }}
{{- /* Kubernetes appends 11 characters to the names of StatefulSets and CronJobs, and allows 63. */}}
{{- if gt (len $name) (empty .Values.backup.claim | ternary 52 45) }}
{{- fail (printf "the name %q is too long; it may have 52 characters, with backup.claim 45: %s" $name $remedy) }}
{{- end }}
{{- if .Release.IsUpgrade }}
{{- $names := list }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- if deepEqual .spec.selector.matchLabels (include "raftwood.selector" $ | fromYaml) }}{{ $names = append $names .metadata.name }}{{ end }}
{{- end }}
{{- if and $names (not (has $name $names)) }}
{{- fail (printf "the name cannot change from %q to %q: that would replace the cluster with an empty one" (first $names) $name) }}
{{- end }}
{{- end }}
{{- if eq ((.Values.auth.app).user | toString) "admin" }}
{{- fail "auth.app.user cannot be admin: that user has a Secret of its own" }}
{{- end }}
{{- if and (ne .Values.service.type "ClusterIP") (not (include "raftwood.tls" .)) }}
{{- fail "a service.type other than ClusterIP needs TLS: passwords would leave the cluster unencrypted" }}
{{- end }}
{{- if and .Values.clusterPort (not (include "raftwood.since13" .)) }}
{{- fail "clusterPort needs an image after 1.2.0: remove it, or set image.version if the image is newer than its tag" }}
{{- end }}
{{- with .Values.backup.upload }}
{{- if and (or .command .secret .rcloneImage) (not (and .command $.Values.backup.claim)) }}
{{- fail "an upload needs both backup.claim and backup.upload.command" }}
{{- end }}
{{- end }}
{{- /* The hook catches neither: such an image ignores the variables of history, and fails only when a backup is due. */}}
{{- if .Values.image.version | default .Values.image.tag | toString | regexMatch "^v?1[.][01]($|[^0-9])" }}
{{- $remedy := "needs an image after 1.1.0: remove it, or set image.version if the image is newer than its tag" }}
{{- if (.Values.backup.upload).command }}{{ fail (print "backup.upload " $remedy) }}{{ end }}
{{- range $key, $_ := (include "raftwood.settings" . | fromJson).variables }}
{{- if hasPrefix "history." $key }}{{ fail (print "settings." $key " " $remedy) }}{{ end }}
{{- end }}
{{- end }}
