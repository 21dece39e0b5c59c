---
# Ends the pause of pause-healing.yml. If that fails, it ends by itself.
- name: Resume healing
  ansible.builtin.command:
    argv: ["{{ raftwood_program }}", admin, healing, resume, -e, "{{ raftwood_endpoints }}"]
  when: "'paused' in raftwood_healing_paused.stdout | default('')"
  environment: "{{ raftwood_environment }}"
  changed_when: false
  failed_when: false
  run_once: true
