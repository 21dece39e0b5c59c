---
# Refuses a release that could not work here. Needs raftwood_levels, and uses raftwood_status if there is one.
- name: Ask the release for its feature level
  ansible.builtin.command:
    argv: ["{{ raftwood_release_dir }}/raftwood", version, --feature-level]
  register: raftwood_level_known
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check that the release can read what the cluster has written
  ansible.builtin.assert:
    that: raftwood_level_known.stdout | default('') | int >= needed | int
    fail_msg: >-
      {{ raftwood_release }} does not know feature level {{ needed }}, which the cluster needs. No node was stopped. See
      docs/operations/upgrades.md, Roll back. {{ raftwood_level_known.stderr | default('') }}
    quiet: true
  vars:
    status: "{{ raftwood_status.stdout | default('{}') | from_json }}"
    needed: "{{ ([raftwood_oldest_level, status.featureLevel | default(0)] + raftwood_levels.values() | list) | max }}"

# Not "config validate", which also reads certificates that may come only with the node's turn.
- name: Have the release read the settings
  ansible.builtin.shell:
    cmd: |
      set -e
      file=$(mktemp)
      trap 'rm "$file"' EXIT
      cat >"$file"
      {{ raftwood_release_dir | quote }}/raftwood config print --config "$file" >/dev/null
    stdin: "{{ lookup('ansible.builtin.template', 'raftwood.yaml.j2') }}"
  register: raftwood_settings_read
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check that the release accepts the settings
  ansible.builtin.assert:
    that: raftwood_settings_read.rc == 0
    fail_msg: >-
      {{ raftwood_release }} rejects the inventory's settings. No node was stopped. {{ raftwood_settings_read.stderr }}
    quiet: true
