---
# raftwood_playbook_options: an argument spec for the playbook's own variables.
- name: Check the variables of all hosts
  raftwood_check_variables:
    options: "{{ specs.argument_specs.main.options | combine(raftwood_playbook_options | default({})) }}"
  run_once: true
  vars:
    specs: "{{ lookup('ansible.builtin.file', role_path ~ '/meta/argument_specs.yml') | from_yaml }}"
