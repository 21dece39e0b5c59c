---
# Returns when the node is ready again, or fails; the next node's turn comes after that.
- name: Check that the other nodes are ready
  ansible.builtin.include_tasks: others-ready.yml

# After five failed starts systemd refuses the next one.
- name: Forget failed starts
  ansible.builtin.command: systemctl reset-failed raftwood.service # noqa: command-instead-of-module
  changed_when: false
  failed_when: false
  when: raftwood_is_down | default(false)

- name: Restart the node
  ansible.builtin.systemd:
    name: raftwood.service
    state: restarted
    daemon_reload: true

- name: Wait until it is ready
  ansible.builtin.include_tasks: wait.yml
  when: not ansible_check_mode
