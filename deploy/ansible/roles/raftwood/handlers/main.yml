---
# One host after another: throttle lets the next one begin when this one has ended, which is when /readyz says ready. One
# task, as Ansible does each task on all hosts before the next. If a node does not come back, the others see that and stay
# as they are. A node that was not running before has just been started with what is new.
- name: Find the standbys, for which nothing waits
  ansible.builtin.include_tasks: standbys.yml
  listen: Restart Raftwood
  when:
    - raftwood_running | length > 0
    - not raftwood_upgrading | default(false)

- name: Restart the nodes in turn
  listen: Restart Raftwood
  ansible.builtin.script:
    cmd: >-
      restart-in-turn.py {{ raftwood_ready_seconds }} {{ raftwood_authority }} {{ raftwood_this.url }}
      {{ raftwood_other_voters | map(attribute='url') | join(' ') }}
    executable: python3
  throttle: 1
  when:
    - raftwood_running | length > 0
    - not raftwood_upgrading | default(false)
