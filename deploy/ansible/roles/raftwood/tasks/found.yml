---
# Sets raftwood_tls_found, how nodes speak with each other by the configuration that is there (tls.between-nodes).
- name: Read the configuration that is there
  ansible.builtin.slurp:
    src: "{{ raftwood_config_file }}"
  register: raftwood_config_before
  failed_when: false

- name: Note how nodes speak with each other
  ansible.builtin.set_fact:
    raftwood_tls_found: "{{ (raftwood_config_found.tls | default({}))['between-nodes'] | default('off') }}"
