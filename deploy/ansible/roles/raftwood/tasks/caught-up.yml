---
# Every replica of every group is there, has a leader and is near the end of the log. raftwood_copying: a replica may still
# be receiving its group. With cache.enabled: false, the cache's groups are listed but have no replicas.
- name: Wait until every replica has caught up
  ansible.builtin.command:
    argv:
      - "{{ raftwood_program }}"
      - admin
      - status
      - -o
      - json
      - -e
      - "{{ raftwood_endpoints }}"
  register: raftwood_status
  until: raftwood_doubt | length == 0
  retries: "{{ (raftwood_copy_seconds | int / 2) | int if raftwood_copying | default(false) else 30 }}"
  delay: 2
  environment: "{{ raftwood_environment }}"
  changed_when: false
  check_mode: false
  vars:
    raftwood_doubt: >-
      {%- if raftwood_status.rc != 0 -%}
      nobody answers;
      {%- else -%}
      {%- set status = raftwood_status.stdout | from_json -%}
      {%- set running = status.replicas | map(attribute='group') | list -%}
      {%- for group in status.cluster.groups | map(attribute='name') if group in running or group is not match('cache-') -%}
      {%- set replicas = status.replicas | selectattr('group', 'equalto', group) | list -%}
      {%- set top = replicas | map(attribute='commitIndex') | map('int') | max -%}
      {%- if replicas | map(attribute='role') | map('lower') | select('equalto', 'leader') | list | length != 1 -%}
      {{ group }} has no leader;
      {%- endif -%}
      {%- for replica in replicas if top - replica.appliedIndex | int > raftwood_lag_max | int -%}
      {{ group }} on {{ replica.node }} is {{ top - replica.appliedIndex | int }} entries behind;
      {%- endfor -%}
      {%- endfor -%}
      {%- endif -%}
