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

# With --limit, no host of the play may know how the cluster speaks.
- name: Compare a node that does not run with those outside the play
  when: raftwood_running == ''
  block:
    - name: Read their configurations
      ansible.builtin.slurp:
        src: "{{ raftwood_config_file }}"
      delegate_to: "{{ item }}"
      loop: "{{ groups['raftwood'] | difference(ansible_play_hosts_all) }}"
      register: raftwood_peer_configs
      failed_when: false
      ignore_unreachable: true
      # Or a lost host would end the play all the same.
      any_errors_fatal: false

    - name: Check that they will understand this one
      ansible.builtin.assert:
        that: not theirs or theirs | intersect(understood[raftwood_tls_now]) | length > 0
        fail_msg: >-
          The cluster has tls.between-nodes {{ theirs | join(', ') }}, and {{ inventory_hostname }} would get
          {{ raftwood_tls_now }}. Nothing was changed. Set raftwood_insecure and raftwood_tls as the cluster runs.
          {{ raftwood_steps_to_tls if 'off' in theirs else '' }}
        quiet: true
      vars:
        understood:
          "off": ["off", accept]
          accept: ["off", accept, dial]
          dial: [accept, dial, require]
          require: [dial, require]
        theirs: >-
          {{ raftwood_peer_configs.results | default([]) | selectattr('content', 'defined') | map(attribute='content')
          | map('b64decode') | map('from_yaml') | map(attribute='tls', default={})
          | map(attribute='between-nodes', default='off') | list }}
