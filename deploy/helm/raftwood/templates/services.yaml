apiVersion: v1
kind: Service
metadata:
  name: {{ include "raftwood.name" . }}-nodes
  labels: {{- include "raftwood.nodeLabels" . | nindent 4 }}
spec:
  clusterIP: None
  # Nodes must find each other in order to become ready.
  publishNotReadyAddresses: true
  selector: {{- include "raftwood.selector" . | nindent 4 }}
  ports:
    - {name: http, port: {{ include "raftwood.httpPort" . }}, appProtocol: {{ include "raftwood.scheme" . }}}
    - {name: raft, port: 9082}
    - {name: sentinel, port: 26379}
    {{- if .Values.clusterPort }}
    - {name: cluster, port: 7000}
    {{- end }}
{{- range $name, $port := dict "http" (include "raftwood.httpPort" .) "redis" 6379 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "raftwood.name" $ }}-{{ $name }}
  labels: {{- include "raftwood.labels" $ | nindent 4 }}
  annotations: {{ toJson $.Values.service.annotations }}
spec:
  type: {{ $.Values.service.type }}
  selector: {{- include "raftwood.selector" $ | nindent 4 }}
  ports:
    {{- if and (eq $name "redis") $.Values.clusterPort }}
    {{- /* Several ports need names. */}}
    - {name: redis, port: {{ $port }}, targetPort: redis}
    - {name: cluster, port: 7000, targetPort: cluster}
    {{- else }}
    - {port: {{ $port }}, targetPort: {{ $name }}}
    {{- end }}
{{- end }}
