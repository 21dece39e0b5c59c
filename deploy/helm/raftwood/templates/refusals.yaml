{{- $name := include "raftwood.name" . }}
{{- $remedy := "choose another release name, or set fullnameOverride" }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" $name) }}
{{- fail (printf "the name %q must begin with a letter and have only a-z, 0-9 and inner hyphens, as a Service's: %s" $name $remedy) }}
{{- end }}
{{- /* Kubernetes appends 11 characters to the names of StatefulSets and CronJobs, and allows 63. */}}
{{- if gt (len $name) (empty .Values.backup.claim | ternary 52 45) }}
{{- fail (printf "the name %q is too long; it may have 52 characters, with backup.claim 45: %s" $name $remedy) }}
{{- end }}
{{- $image := (include "raftwood.container" . | fromYaml).image }}
{{- if include "raftwood.tooOld" $image }}
{{- fail (printf "this chart needs an image of 1.3.0 or later, not %s: set image.tag, or use the chart of that release" $image) }}
{{- end }}
{{- if .Release.IsUpgrade }}
{{- $names := list }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- if deepEqual .spec.selector.matchLabels (include "raftwood.selector" $ | fromYaml) }}{{ $names = append $names .metadata.name }}{{ end }}
{{- end }}
{{- if and $names (not (has $name $names)) }}
{{- fail (printf "the name cannot change from %q to %q: that would replace the cluster with an empty one" (first $names) $name) }}
{{- end }}
{{- /* The hook refuses what a tag does not tell, but only its log says why. */}}
{{- with (lookup "apps/v1" "StatefulSet" .Release.Namespace $name).spec }}
{{- $running := (first .template.spec.containers).image }}
{{- if and .replicas (include "raftwood.tooOld" $running) }}
{{- fail (printf "the cluster runs %s. %s" $running (include "raftwood.waysToUpgrade" $)) }}
{{- end }}
{{- end }}
{{- end }}
{{- if eq ((.Values.auth.app).user | toString) "admin" }}
{{- fail "auth.app.user cannot be admin: that user has a Secret of its own" }}
{{- end }}
{{- if not (include "raftwood.tls" .) }}
{{- $insecure := get (.Values.settings | default dict) "insecure" | toString }}
{{- /* A release that already runs without TLS needs no choice. Without a cluster to ask, an upgrade counts as one. */}}
{{- $installed := get ((lookup "v1" "ConfigMap" .Release.Namespace $name).data | default dict) "raftwood.yaml" }}
{{- $plain := or (contains "insecure: true" $installed) (not (lookup "v1" "ConfigMap" .Release.Namespace "")) }}
{{- $stays := and .Release.IsUpgrade $plain (ne $insecure "false") }}
{{- if not (or (eq $insecure "true") $stays) }}
{{- fail (include "raftwood.tlsChoice" .) }}
{{- end }}
{{- end }}
{{- if and (ne .Values.service.type "ClusterIP") (not (include "raftwood.tls" .)) }}
{{- fail "a service.type other than ClusterIP needs TLS: passwords would leave the cluster unencrypted" }}
{{- end }}
{{- with .Values.backup.upload }}
{{- if and (or .command .secret .rcloneImage) (not (and .command $.Values.backup.claim)) }}
{{- fail "an upload needs both backup.claim and backup.upload.command" }}
{{- end }}
{{- end }}
