# docs/operations/kubernetes.md explains these values.

# Objects are named after the release, or RELEASE-nameOverride, or fullnameOverride. The name cannot change later.
nameOverride: ""
fullnameOverride: ""
# Labels of all objects and pods. The chart's own win.
commonLabels: {}

image:
  repository: raftwood
  # 1.3.0 or later. Empty = the chart's appVersion.
  tag: ""
  # "sha256:..."; it wins over the tag.
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

replicas: 3
# Refuses "kubectl scale". Needs Kubernetes 1.30, and the right to create a ValidatingAdmissionPolicy.
scaleGuard: true
# Part of the nodes' addresses, so it cannot change later.
clusterDomain: cluster.local

# Any setting of docs/reference/configuration.md, such as {log: {format: json}}. The chart's own (addresses, auth, TLS) win.
# For example:
#   history: {retention: 24h, max-bytes: 10GiB}   # for "backup save --at"; the volume needs space for it
#   cluster: {level-raise-delay: 7d}              # how long an upgrade can be rolled back
#   storage: {read-threads: 64}                   # reads in flight on a slow disk
settings: {}
# More variables of the nodes, such as {name: RAFTWOOD_HEAP, value: 1g}.
env: []
# The nodes' pods run no server, so that you can work on their volumes.
maintenance: false

# The memory limit sizes heap and block cache.
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}
# Of the jobs.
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
# Nodes learn their zone from the label topology.kubernetes.io/zone, and prefer to spread over the zones.
zones:
  enabled: true
  # Before Kubernetes 1.35 only hosts have that label. An image with sh and kubectl then reads it, with a ClusterRole
  # that may get nodes. Needs serviceAccount.create or serviceAccount.name.
  kubectlImage: ""
# Of the nodes; jobs get only its nodeAffinity. A podAntiAffinity here replaces the one above.
affinity: {}
# An entry without a labelSelector selects the nodes. One for the label of zones replaces the preference above.
topologySpreadConstraints: []
priorityClassName: ""
nodeSelector: {}
tolerations: []

# Of the nodes.
podAnnotations: {}
podLabels: {}
extraVolumes: []
extraVolumeMounts: []

# Of all pods and containers. Each key replaces the chart's, and null removes it. The chart's meet the Pod Security
# Standard "restricted", with 900 as runAsUser, runAsGroup and fsGroup.
podSecurityContext: {}
securityContext: {}
# It needs no rights but those of zones.kubectlImage, and the server does not get its token.
serviceAccount:
  create: false
  # Empty = with create the name of the other objects, otherwise the namespace's default.
  name: ""
  annotations: {}

service:
  # Other types need TLS.
  type: ClusterIP
  annotations: {}
# Serves clients of Redis Cluster on port 7000.
clusterPort: false
# Lets only the nodes reach the Raft port. Without TLS nothing else protects it.
networkPolicy: true

auth:
  # A Secret with the password of the user admin under the key "password". Empty = RELEASE-admin is generated.
  secret: ""
  # The user for applications, with the roles read and write.
  app:
    # "default" is the user of Redis clients that send only a password. Empty = none.
    user: default
    # A Secret with the key "password". Empty = RELEASE-app is generated; but with auth.secret, there is no such user.
    secret: ""

# Either of these turns on TLS on all ports. An installation needs one of them, or settings.insecure: true.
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
  # How long after the last backup the next is overdue. Empty = 26h, 8d or 32d for a daily, weekly or monthly schedule.
  maxAge: ""
  # See docs/operations/scheduled-backups.md.
  upload:
    # A bash command that copies the file in the variable BACKUP_FILE elsewhere.
    command: ""
    # A Secret whose keys become its variables.
    secret: ""
    # An image from which rclone and the public authorities' certificates are copied for it.
    rcloneImage: ""
