# docs/operations/kubernetes.md explains these values. Objects are named after the release.
image:
  repository: raftwood
  # Empty = the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

replicas: 3
# Refuses "kubectl scale". Needs Kubernetes 1.30, and the right to create a ValidatingAdmissionPolicy.
scaleGuard: true
# Part of the nodes' addresses, so it cannot change later.
clusterDomain: cluster.local

# Any setting of docs/operations/configuration.md, such as {log: {format: json}}. The chart's own (addresses, auth, TLS) win.
settings: {}
# More variables of the nodes, such as {name: RAFTWOOD_HEAP, value: 1g}.
env: []

# The memory limit sizes heap and block cache.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}
# Of the membership hook and the backup job.
jobResources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 1Gi}

storage:
  size: 20Gi
  # Empty = the default class.
  className: ""
  # The cache's tmpfs: three times cache.max-bytes, and 128 MiB. It counts towards the memory limit.
  cacheSize: 320Mi

antiAffinity:
  # false lets nodes share a host, for trying.
  required: true
  topologyKey: kubernetes.io/hostname
nodeSelector: {}
tolerations: []
podAnnotations: {}

service:
  # Other types need TLS.
  type: ClusterIP
  annotations: {}
# Lets only the nodes reach the Raft port. Without TLS nothing else protects it.
networkPolicy: true

auth:
  # A Secret with the password of the user admin under the key "password". Empty = RELEASE-admin is generated.
  secret: ""

# Either of these turns on TLS on all ports. Choose before the installation.
tls:
  # A Secret with ca.crt, and POD.crt and POD.key for each pod.
  secret: ""
  # cert-manager's issuerRef, such as {name: my-ca, kind: Issuer}.
  issuerRef: {}

monitoring:
  # A ServiceMonitor and a PrometheusRule; needs the Prometheus Operator.
  enabled: false
  # A Secret with the keys "username" and "password" of the user that Prometheus logs in as.
  secret: ""
  labels: {}

backup:
  # An existing PersistentVolumeClaim for the files. Empty = no backups.
  claim: ""
  schedule: "17 2 * * *"
  keep: 7
