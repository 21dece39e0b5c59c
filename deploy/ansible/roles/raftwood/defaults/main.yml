---
# What each means: meta/argument_specs.yml.
raftwood_node_name: "{{ inventory_hostname }}"
raftwood_address: "{{ ansible_host | default(inventory_hostname) }}"
raftwood_zone: ""
raftwood_http_port: 8082
raftwood_raft_port: 9082
raftwood_cluster_name: raftwood
raftwood_data_groups: 1
raftwood_insecure: false
raftwood_tls: "{{ not (raftwood_is_insecure or raftwood_address is match('127[.]')) }}"
raftwood_tls_pass: require
raftwood_https_port: 8443
raftwood_certificates: "{{ playbook_dir }}/certificates/{{ raftwood_cluster_name }}"
raftwood_ca: "{{ raftwood_certificates }}/ca"
raftwood_controller_program: "{{ playbook_dir }}/../../raftwood"
raftwood_auth: "{{ not (raftwood_is_insecure or raftwood_address is match('127[.]')) }}"
raftwood_admin_user: admin
raftwood_admin_password: >-
  {{ lookup('ansible.builtin.password', raftwood_certificates ~ '/' ~ raftwood_admin_user ~ '.password',
  length=32, chars=['ascii_letters', 'digits']) }}
raftwood_cache_directory: ""
raftwood_ip_allow: []
raftwood_heap: 512m
raftwood_memory_max: ""
raftwood_settings: {}
raftwood_secret_files: []
raftwood_ready_seconds: 180
raftwood_copy_seconds: 21600
raftwood_lag_max: 100
raftwood_keep_releases: 3
raftwood_backup_schedule: ""
raftwood_backup_hosts: "{{ groups['raftwood'][:1] }}"
raftwood_backup_directory: /var/backups/raftwood/scheduled
raftwood_backup_keep: 7
raftwood_backup_rate: 0
raftwood_backup_max_age: 26h
raftwood_backup_upload: ""
raftwood_backup_environment: {}
