# The defaults of the chart of 1.3.0, which "helm upgrade --reuse-values" keeps. Do not change them.
nameOverride: ""
fullnameOverride: ""
commonLabels: {}
image:
  repository: raftwood
  tag: ""
  digest: ""
  version: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
replicas: 3
scaleGuard: true
clusterDomain: cluster.local
settings: {}
env: []
maintenance: false
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}
jobResources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 1Gi}
storage:
  size: 20Gi
  className: ""
  cacheSize: 320Mi
antiAffinity:
  required: true
  topologyKey: kubernetes.io/hostname
zones:
  enabled: true
  kubectlImage: ""
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
nodeSelector: {}
tolerations: []
podAnnotations: {}
podLabels: {}
extraVolumes: []
extraVolumeMounts: []
podSecurityContext: {}
securityContext: {}
serviceAccount:
  create: false
  name: ""
  annotations: {}
service:
  type: ClusterIP
  annotations: {}
clusterPort: false
networkPolicy: true
auth:
  secret: ""
  app:
    user: default
    secret: ""
tls:
  secret: ""
  issuerRef: {}
monitoring:
  enabled: false
  secret: ""
  labels: {}
backup:
  claim: ""
  schedule: "17 2 * * *"
  keep: 7
  maxAge: ""
  upload:
    command: ""
    secret: ""
    rcloneImage: ""
