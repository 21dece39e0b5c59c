---
# Sets raftwood_standbys, their names. The cluster is asked, since a switch changes them behind the inventory's back. If it
# gives no answer, there are none, and so every node is waited for.
- name: Ask for the standbys
  ansible.builtin.command:
    argv: ["{{ raftwood_program }}", admin, nodes, list, -o, json, -e, "{{ raftwood_endpoints }}"]
  environment: "{{ raftwood_environment }}"
  register: raftwood_standings
  changed_when: false
  failed_when: false
  check_mode: false

- name: Note their names
  ansible.builtin.set_fact:
    raftwood_standbys: >-
      {{ raftwood_standings.stdout | from_json | selectattr('standing', 'equalto', 'standby') | map(attribute='name') | list
      if raftwood_standings.rc == 0 else [] }}
