---
# Playbooks up to 1.1.0 read the string "false" as true. Correcting a node that they deployed would cut it off from its
# peers and clients, or turn its passwords off.
- name: Look how the node is configured
  ansible.builtin.import_tasks: found.yml

- name: Check that the node is not insecure by mistake
  ansible.builtin.assert:
    that: not raftwood_insecure_misread or raftwood_more_settings.insecure is defined
    fail_msg: >-
      {{ inventory_hostname }} has insecure: true despite raftwood_insecure={{ raftwood_insecure }}, which playbooks up to
      1.1.0 read as true. Nothing was changed. {{ raftwood_steps_to_tls }}
    quiet: true

- name: Check that passwords are not turned off by mistake
  ansible.builtin.assert:
    that: not raftwood_auth_misread or raftwood_more_settings.auth.enabled is defined
    fail_msg: >-
      {{ inventory_hostname }} asks for passwords despite raftwood_auth={{ raftwood_auth }}, which playbooks up to 1.1.0
      read as true. Nothing was changed. Set raftwood_auth=true to keep them, or remove the variable.
    quiet: true
