---
raftwood_base: /opt/raftwood
raftwood_current: "{{ raftwood_base }}/current"
raftwood_program: "{{ raftwood_current }}/raftwood"
raftwood_config_file: /etc/raftwood/raftwood.yaml
raftwood_data_dir: /var/lib/raftwood/data
raftwood_tls_directory: /etc/raftwood/tls
raftwood_authority: "{{ raftwood_tls_directory }}/ca.crt"

# The lowest feature level at which a cluster is upgraded node by node, and the release that brought it.
raftwood_oldest_level: 9
raftwood_oldest_release: 1.3.0

# INI inventories and -e give strings, and the string "false" counts as true. Tasks and templates use these converted values,
# which have names of their own because nothing overrides -e. tasks/variables.yml refuses what cannot be converted.
raftwood_is_insecure: "{{ raftwood_insecure | raftwood_bool }}"
raftwood_has_tls: "{{ raftwood_tls | raftwood_bool }}"
raftwood_has_auth: "{{ raftwood_auth | raftwood_bool }}"
raftwood_networks: "{{ raftwood_ip_allow | raftwood_list }}"
raftwood_more_settings: "{{ raftwood_settings | raftwood_dict }}"
raftwood_backup_variables: "{{ raftwood_backup_environment | raftwood_dict }}"
raftwood_timer_hosts: "{{ raftwood_backup_hosts | raftwood_list if raftwood_backup_schedule else [] }}"

# The configuration that tasks/found.yml has read, and whether it is what playbooks up to 1.1.0 made of the string "false".
raftwood_config_found: "{{ raftwood_config_before.content | default('') | b64decode | from_yaml | default({}, true) }}"
raftwood_auth_found: "{{ raftwood_config_found.auth.enabled | default(false) }}"
raftwood_insecure_misread: >-
  {{ raftwood_insecure is string and not raftwood_is_insecure and raftwood_config_found.insecure | default(false)
  and raftwood_address is not match('127[.]') }}
raftwood_auth_misread: "{{ raftwood_auth is string and not raftwood_has_auth and raftwood_auth_found }}"
raftwood_steps_to_tls: >-
  To secure the cluster while it serves: 1. Set raftwood_insecure=true and raftwood_tls=true, and run enable-tls.yml.
  2. Set raftwood_auth=true, and run site.yml. 3. Once no client uses plain HTTP, remove all three variables, and run
  site.yml. See deploy/README.md, From plain to TLS.

# Whether the release can be run after tasks/install.yml: --check unpacks nothing.
raftwood_unpacked: "{{ raftwood_installed.stat.exists or not ansible_check_mode }}"

# Whether nodes are asked over TLS. Every node serves it from the second pass of enable-tls.yml on, and all serve plain HTTP
# until the third one. raftwood_tls_found is from tasks/found.yml.
raftwood_encrypted: "{{ raftwood_tls_now | default(raftwood_tls_found) in ['dial', 'require'] }}"

# All nodes, in the inventory's order. A port that stands at this host alone does not count for the others.
# A name or address may need a fact of a host outside the play. It then gets a value that the program refuses, not the default.
raftwood_nodes: >-
  {%- set own = hostvars[inventory_hostname] -%}
  {%- set http = 8082 if own.raftwood_http_port is defined else raftwood_http_port -%}
  {%- set https = 8443 if own.raftwood_https_port is defined else raftwood_https_port -%}
  {%- set raft = 9082 if own.raftwood_raft_port is defined else raftwood_raft_port -%}
  {%- set nodes = [] -%}
  {%- for host in groups['raftwood'] -%}
  {%- set its = hostvars[host] -%}
  {%- set address = its.raftwood_address | default('<undefined>' if 'raftwood_address' in its else its.ansible_host | default(host)) -%}
  {%- set name = its.raftwood_node_name | default('<undefined>' if 'raftwood_node_name' in its else host) | string -%}
  {%- set raft_port = its.raftwood_raft_port | default(raft) | int -%}
  {%- set plain = address ~ ':' ~ its.raftwood_http_port | default(http) | int -%}
  {%- set encrypted = 'https://' ~ address ~ ':' ~ its.raftwood_https_port | default(https) | int -%}
  {%- set _ = nodes.append({
    'host': host,
    'name': name,
    'address': address,
    'http': plain,
    'raft': address ~ ':' ~ raft_port,
    'certified': name ~ '=' ~ plain ~ '/' ~ raft_port,
    'endpoint': encrypted if raftwood_encrypted | bool else plain,
    'url': encrypted if raftwood_encrypted | bool else 'http://' ~ plain}) -%}
  {%- endfor -%}
  {{ nodes }}
raftwood_seeds: >-
  {%- set seeds = [] -%}
  {%- for node in raftwood_nodes -%}
  {%- set _ = seeds.append({'name': node.name, 'http': node.http, 'raft': node.raft}) -%}
  {%- endfor -%}
  {{ seeds }}
raftwood_this: "{{ raftwood_nodes | selectattr('host', 'equalto', inventory_hostname) | first }}"

# What must be ready before this node restarts. raftwood_standbys is from tasks/standbys.yml.
raftwood_other_voters: >-
  {{ raftwood_nodes | rejectattr('host', 'equalto', inventory_hostname) | rejectattr('name', 'in', raftwood_standbys) | list }}

# The whole cluster, for the command line.
raftwood_endpoints: "{{ raftwood_nodes | map(attribute='endpoint') | join(',') }}"

# Whom the command line trusts, and as whom it asks: never an argument, which everybody on the host could see.
raftwood_trust: "{{ {'RAFTWOOD_CA': raftwood_authority} if raftwood_encrypted | bool else {} }}"
raftwood_environment: >-
  {{ raftwood_trust | combine({'RAFTWOOD_USER': raftwood_admin_user, 'RAFTWOOD_PASSWORD': raftwood_admin_password}
  if (raftwood_auth_found if raftwood_insecure_misread or raftwood_auth_misread else raftwood_has_auth) else {}) }}

# As whom scheduled backups ask.
raftwood_job_login: /etc/raftwood/backup-login
raftwood_job_environment: >-
  {{ raftwood_trust | combine({'RAFTWOOD_USER': 'backup-job', 'RAFTWOOD_PASSWORD_FILE': raftwood_job_login ~ '/password'}
  if 'RAFTWOOD_USER' in raftwood_environment else {}) }}
