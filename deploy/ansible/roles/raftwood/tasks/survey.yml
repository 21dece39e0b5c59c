---
# Sets raftwood_reached, whether the host answers. If it does, also raftwood_down, the names of the nodes that it finds not
# ready, and raftwood_is_down, whether its own is among them. Waits for nothing.
- name: Look how nodes are asked
  ansible.builtin.import_tasks: found.yml
  ignore_unreachable: true

- name: Note whether the host answers
  ansible.builtin.set_fact:
    raftwood_reached: "{{ not raftwood_config_before.unreachable | default(false) }}"

- name: Ask which nodes are ready
  ansible.builtin.uri:
    url: "{{ item.url }}/readyz?voter"
    ca_path: "{{ raftwood_authority if raftwood_encrypted else omit }}"
    timeout: 10
  loop: "{{ raftwood_nodes }}"
  loop_control:
    label: "{{ item.host }}"
  register: raftwood_survey
  failed_when: false
  check_mode: false
  when: raftwood_reached

- name: Note which are not
  ansible.builtin.set_fact:
    raftwood_down: "{{ raftwood_nodes | map(attribute='name') | reject('in', ready) | list }}"
    raftwood_is_down: "{{ raftwood_this.name not in ready }}"
  vars:
    ready: >-
      {{ raftwood_survey.results | selectattr('status', 'defined') | selectattr('status', 'equalto', 200)
      | map(attribute='item.name') | list }}
  when: raftwood_reached
