---
- name: Find the standbys, for which nothing waits
  ansible.builtin.include_tasks: standbys.yml

- name: Check that every other node is ready and votes
  ansible.builtin.uri:
    url: "{{ raftwood_other.url }}/readyz?voter"
    ca_path: "{{ raftwood_authority if raftwood_encrypted else omit }}"
    return_content: true
  loop: "{{ raftwood_other_voters }}"
  loop_control:
    loop_var: raftwood_other
    label: "{{ raftwood_other.host }}"
  register: raftwood_others
  until: raftwood_others.status == 200
  retries: 15
  delay: 2
  check_mode: false
  ignore_errors: true

- name: Refuse to go on without them
  ansible.builtin.fail:
    msg: >-
      Not ready: {{ raftwood_others.results | select('failed') | map(attribute='raftwood_other.host') | join(', ') }}.
      This step needs all nodes but the standbys. See docs/operations/runbook.md, Lost node. If an upgrade has left one node down, run
      rolling-upgrade.yml with -e raftwood_repair=true.
  when: raftwood_others is failed
