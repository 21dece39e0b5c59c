---
# Sets raftwood_status. raftwood_copying: a replica may still be receiving its group. raftwood_ignored: the names of nodes
# that are not waited for. raftwood_status_program: asks in place of the current release.
- name: Wait until every replica has caught up
  ansible.builtin.command:
    argv: >-
      {{ ['python3', '-', raftwood_status_program | default(raftwood_program), raftwood_endpoints,
      raftwood_lag_max | int | string] + raftwood_ignored | default([]) }}
    stdin: "{{ lookup('ansible.builtin.file', 'caught-up.py') }}"
  register: raftwood_status
  until: raftwood_status.rc == 0
  retries: "{{ (raftwood_copy_seconds | int / 2) | int if raftwood_copying | default(false) else 30 }}"
  delay: 1
  environment: "{{ raftwood_environment }}"
  changed_when: false
  check_mode: false
