---
# What site.yml installs: the path of a release's archive. This one is where a source checkout builds it.
raftwood_tarball: "{{ playbook_dir }}/../dist/target/raftwood-1.3.0-linux-x86_64.tar.gz"
raftwood_cluster_name: production

# The controller makes certificates and a password for the user admin, in deploy/ansible/certificates. To choose the
# password yourself: ansible-vault encrypt_string
# raftwood_admin_password: !vault ...

# Without TLS and passwords whoever reaches a port may read and change everything. If a firewall stands before all ports:
# raftwood_insecure: true

raftwood_heap: 512m
raftwood_memory_max: ""

# Nightly backups; docs/operations/scheduled-backups.md adds the upload.
# raftwood_backup_schedule: "*-*-* 02:17"

# Any setting of docs/reference/configuration.md.
raftwood_settings:
  storage:
    block-cache: 256MiB
    # Reads in flight on a slow disk.
    # read-threads: 64
  # How long an upgrade with -e raftwood_raise_level=false can be rolled back.
  # cluster: {level-raise-delay: 7d}
  # For "backup save --at"; see docs/operations/history.md.
  # history: {retention: 24h, max-bytes: 10GiB}
  # Ports for Redis clients. With raftwood_insecure: {port: 6379, sentinel-port: 26379}
  # redis:
  #   tls-port: 6380
  #   sentinel-tls-port: 26380
  #   # For clients of Redis Cluster. With raftwood_insecure: cluster-port
  #   cluster-tls-port: 7000
