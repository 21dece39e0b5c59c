---
# A node needs its seeds only when it starts, above all with an empty disk. So nothing restarts, and no other setting
# changes.
- name: List all nodes in cluster.initial-nodes
  ansible.builtin.replace:
    path: "{{ raftwood_config_file }}"
    regexp: '^  initial-nodes:\n(?:  [- ] .*\n)+'
    replace: |
      {% filter indent(2, first=true) %}
      {{ {'initial-nodes': raftwood_seeds} | to_json | from_json | to_nice_yaml(indent=2, sort_keys=False) }}
      {%- endfilter %}
  when: raftwood_more_settings.cluster['initial-nodes'] is not defined
