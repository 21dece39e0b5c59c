---
# Releases without this command know the first feature level only, and show the help of 'raftwood admin' instead.
- name: Ask the release whether it knows feature levels
  ansible.builtin.command:
    argv:
      - "{{ raftwood_release_dir }}/raftwood"
      - admin
      - level
      - --help
  register: raftwood_levels
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check that the release can read what the cluster has written
  ansible.builtin.assert:
    that: >-
      'admin level' in raftwood_levels.stdout
      or (raftwood_status.stdout | from_json).featureLevel | default(1) | int == 1
    fail_msg: >-
      The cluster's feature level was raised since {{ raftwood_release }} was in use: this release cannot read its data. See
      docs/operations/upgrades.md, Roll back.
    quiet: true
