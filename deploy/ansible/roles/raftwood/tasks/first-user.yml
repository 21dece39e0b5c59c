---
# While a cluster has no users, a node takes the first one from whoever can read its data directory, as root can.
- name: Ask whether the user may ask
  ansible.builtin.command:
    argv:
      - "{{ raftwood_program }}"
      - user
      - list
      - -e
      - "{{ raftwood_this.endpoint }}"
  environment: "{{ raftwood_environment }}"
  register: raftwood_users
  changed_when: false
  # A busy node gives 3, which says nothing about the user.
  failed_when: raftwood_users.rc == 3
  until: raftwood_users.rc != 3
  retries: 10
  delay: 3
  run_once: true

- name: Make the user
  ansible.builtin.command:
    argv:
      - "{{ raftwood_program }}"
      - user
      - add
      - "{{ raftwood_admin_user }}"
      - -e
      - "{{ raftwood_this.endpoint }}"
    stdin: "{{ raftwood_admin_password }}"
  environment: "{{ raftwood_trust }}"
  # Hosts log the arguments of every module.
  no_log: true
  changed_when: true
  run_once: true
  when: raftwood_users.rc != 0 or raftwood_admin_user | string not in raftwood_users.stdout
