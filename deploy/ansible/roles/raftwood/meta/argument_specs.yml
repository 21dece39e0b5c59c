---
argument_specs:
  main:
    short_description: Installs, configures and starts one node.
    options: &options
      raftwood_tarball:
        type: path
        required: true
        description: A release's archive, on the controller.
      raftwood_node_name:
        type: str
        description: The node's stable name, unique in the cluster. Default the inventory name.
      raftwood_address:
        type: str
        description: Address that clients and nodes reach this node by; both ports bind to it. Default ansible_host.
      raftwood_zone:
        type: str
        description: The host's availability zone (node.zone). Give one to all hosts or to none.
      raftwood_http_port:
        type: int
        description: Port of the HTTP API.
      raftwood_raft_port:
        type: int
        description: Port of node-to-node traffic.
      raftwood_cluster_name:
        type: str
        description: A name for people; destroy.yml asks for it.
      raftwood_data_groups:
        type: int
        description: Raft groups that the slots are divided into when the cluster is created. Keep it when the cluster grows.
      raftwood_insecure:
        type: bool
        description: >-
          Allows plain HTTP from other machines, and nodes without raftwood_tls and raftwood_auth, whom everybody can ask.
          Put a firewall before their ports.
      raftwood_tls:
        type: bool
        description: >-
          Whether nodes have certificates, speak TLS with each other and serve HTTPS. Default true beyond loopback unless
          raftwood_insecure. On a running cluster: enable-tls.yml.
      raftwood_tls_pass:
        type: str
        choices: [accept, dial, require]
        description: How far a node is on the way to TLS (tls.between-nodes); for enable-tls.yml.
      raftwood_https_port:
        type: int
        description: Port of the HTTP API over TLS.
      raftwood_certificates:
        type: path
        description: Directory on the controller that "raftwood cluster new" writes; made if it is not there. Back it up.
      raftwood_ca:
        type: path
        description: Directory on the controller with the authority's key; needed for new nodes and new certificates only.
      raftwood_controller_program:
        type: path
        description: The program raftwood on the controller, which makes the certificates.
      raftwood_auth:
        type: bool
        description: >-
          Whether nodes ask clients for a user's password or certificate (auth.enabled). Default as raftwood_tls.
      raftwood_admin_user:
        type: str
        description: The first user, with all roles; made when there are none yet, used by all playbooks.
      raftwood_admin_password:
        type: str
        no_log: true
        description: >-
          That user's password. Without it one is made, and kept beside the certificates. Later changes by "raftwood user
          passwd".
      raftwood_cache_directory:
        type: path
        description: Directory in memory for the cache (cache.directory), or empty for /dev/shm.
      raftwood_ip_allow:
        type: list
        elements: str
        description: Networks (and all nodes) that may reach the service, by systemd's IPAddressAllow. Empty means no filter.
      raftwood_heap:
        type: str
        description: Java heap, such as 1g. A reserve is added (docs/operations/sizing.md, The heap).
      raftwood_memory_max:
        type: str
        description: The unit's MemoryMax, or empty. What a node needs must fit (docs/operations/sizing.md, A node).
      raftwood_settings:
        type: dict
        description: Further settings of docs/reference/configuration.md, nested as in the YAML file; they win.
      raftwood_secret_files:
        type: list
        elements: dict
        no_log: true
        description: Files in /etc/raftwood/secrets that settings may refer to, readable by the service only.
        options:
          name:
            type: str
            required: true
            description: The file's name.
          content:
            type: str
            required: true
            description: What is in it. Keep it in a vault.
      raftwood_ready_seconds:
        type: int
        description: How long a node may take until /readyz says ready, not counting the time in which its replicas catch up.
      raftwood_copy_seconds:
        type: int
        description: How long replicas may take to be copied to a node and to catch up there.
      raftwood_lag_max:
        type: int
        description: Most log entries that a replica may be behind when a node is touched or the next one's turn comes.
      raftwood_keep_releases:
        type: int
        description: Releases kept on a host, the current one among them.
      raftwood_backup_schedule:
        type: str
        description: When to back up, as systemd's OnCalendar, or empty for no timer (docs/operations/scheduled-backups.md).
      raftwood_backup_hosts:
        type: list
        elements: str
        description: The hosts that have the timer; by default the first.
      raftwood_backup_directory:
        type: path
        description: Where scheduled backups are saved.
      raftwood_backup_keep:
        type: int
        description: How many backups stay in that directory, at least 1.
      raftwood_backup_rate:
        type: float
        description: MiB a second that a backup reads, or 0 for no limit.
      raftwood_backup_max_age:
        type: str
        description: How long after the last backup the next is overdue, such as 26h.
      raftwood_backup_upload:
        type: str
        description: A bash command that copies the file in the variable BACKUP_FILE elsewhere, or empty.
      raftwood_backup_environment:
        type: dict
        no_log: true
        description: Variables for that command. Keep credentials in a vault.
