---
# Sets raftwood_tls_now, what tls.between-nodes becomes. Nodes that speak plain only and nodes that speak TLS only do not
# understand each other, so a running node goes on by one pass at a time, and never back.
- name: Look how the node was deployed
  ansible.builtin.import_tasks: misread.yml

- name: Choose the pass
  ansible.builtin.set_fact:
    raftwood_tls_now: "{{ passes[[before | int, wanted | int] | max] if raftwood_has_tls else 'off' }}"
    raftwood_tls_leap: "{{ wanted | int - before | int > 1 and raftwood_running | length > 0 }}"
    raftwood_tls_lost: "{{ before | int > 0 and not raftwood_has_tls }}"
  vars:
    passes: ["off", accept, dial, require]
    before: >-
      {{ passes.index(raftwood_tls_found) if raftwood_running | length > 0 and raftwood_tls_found in passes else 0 }}
    wanted: "{{ passes.index(raftwood_tls_pass) if raftwood_has_tls else 0 }}"

- name: Check that the other nodes will understand this one
  ansible.builtin.assert:
    that:
      - not raftwood_tls_leap
      - not raftwood_tls_lost
    fail_msg: >-
      {{ inventory_hostname }} runs {{ 'with' if raftwood_tls_lost else 'without' }} TLS between nodes.
      {{ 'Leave raftwood_tls on.' if raftwood_tls_lost else raftwood_steps_to_tls }}
    quiet: true
