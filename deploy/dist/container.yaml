# The container image's /etc/raftwood/raftwood.yaml: a single node for trying Raftwood. Variables override these settings,
# and a mounted file replaces them.
node:
  data-dir: /var/lib/raftwood/data
http:
  host: 0.0.0.0
redis:
  port: 6379
cluster:
  initial-nodes:
    - {name: n1, http: "127.0.0.1:8082", raft: "127.0.0.1:9082"}
auth:
  enabled: true
  admin-password-file: /var/lib/raftwood/admin.password
