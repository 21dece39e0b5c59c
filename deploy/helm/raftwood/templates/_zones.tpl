{{- define "raftwood.zoneLabel" }}topology.kubernetes.io/zone{{ end }}

{{/* Empty unless the nodes are to know and use zones. */}}
{{- define "raftwood.zoned" -}}
{{ if ne (toString (.Values.zones).enabled) "false" }}true{{ end }}
{{- end }}

{{/* Whose label gives a node its zone: "pod", "host", or empty if there is none or the values name one. */}}
{{- define "raftwood.zoneSource" -}}
{{- $given := hasKey (include "raftwood.settings" . | fromJson).variables "node.zone" }}
{{- range .Values.env }}{{ if eq .name "RAFTWOOD_NODE_ZONE" }}{{ $given = true }}{{ end }}{{ end }}
{{- if and (include "raftwood.zoned" .) (not $given) }}{{ empty (.Values.zones).kubectlImage | ternary "pod" "host" }}{{ end }}
{{- end }}

{{/* As JSON: {all: [...]}. The chart's own is only a preference, since a pod's volume may tie it to a crowded zone. */}}
{{- define "raftwood.spreadConstraints" -}}
{{- $label := include "raftwood.zoneLabel" . }}
{{- $all := .Values.topologySpreadConstraints | default list }}
{{- $wanted := include "raftwood.zoned" . }}
{{- range $all }}{{ if eq (toString .topologyKey) $label }}{{ $wanted = "" }}{{ end }}{{ end }}
{{- if $wanted }}{{ $all = dict "maxSkew" 1 "topologyKey" $label "whenUnsatisfiable" "ScheduleAnyway" | append $all }}{{ end }}
{{- dict "all" $all | toJson }}
{{- end }}

{{/* Writes the zone of the pod's host to a file; the file is empty if the host has none. */}}
{{- define "raftwood.zoneContainer" -}}
{{- $container := include "raftwood.container" . | fromYaml -}}
name: zone
image: {{ quote .Values.zones.kubectlImage }}
securityContext: {{ toJson $container.securityContext }}
command:
  - sh
  - -c
  - >-
    kubectl get node "$HOST" -o 'jsonpath={.metadata.labels.{{ include "raftwood.zoneLabel" . | replace "." "\\." }}}'
    >/run/raftwood/zone/name
env: [{name: HOST, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
resources: {{ toJson .Values.jobResources }}
volumeMounts:
  - {name: zone, mountPath: /run/raftwood/zone}
  - {name: zone-token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
{{- end }}

{{- define "raftwood.zoneVolumes" -}}
- {name: zone, emptyDir: {}}
- name: zone-token
  projected:
    sources:
      - serviceAccountToken: {path: token}
      - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
{{- end }}
