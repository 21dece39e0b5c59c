---
# Refuses to bring another release into a running cluster that is below raftwood_oldest_level, where its nodes would only wait.
# Sets raftwood_levels, the level that each host reports. raftwood_stopping: the hosts whose nodes will all be stopped first.
# Each host is asked with its own program, also outside the play: with --limit, none of the play may have one.
- name: Ask the hosts of other releases for the feature level
  ansible.builtin.shell: |
    [ "$(readlink {{ raftwood_current | quote }})" = {{ raftwood_release_dir | quote }} ] ||
      {{ raftwood_program | quote }} admin status -o json -e {{ item.endpoint | quote }}
  delegate_to: "{{ item.host }}"
  loop: "{{ raftwood_nodes }}"
  loop_control:
    label: "{{ item.host }}"
  register: raftwood_reports
  environment: "{{ raftwood_environment }}"
  changed_when: false
  failed_when: false
  check_mode: false
  ignore_unreachable: true
  # With either run_once or any_errors_fatal, a lost host would end the play all the same.
  when: inventory_hostname == ansible_play_hosts[0]
  any_errors_fatal: false

- name: Note the levels
  ansible.builtin.set_fact:
    raftwood_levels: >-
      {%- set levels = {} -%}
      {%- for report in hostvars[ansible_play_hosts[0]].raftwood_reports.results if '"cluster"' in report.stdout | default('') -%}
      {%- set _ = levels.update({report.item.host: (report.stdout | from_json).featureLevel | default(1)}) -%}
      {%- endfor -%}
      {{ levels }}

# The highest counts, because a node that has just started may still report a former level.
- name: Check that the release can serve beside the running nodes
  ansible.builtin.assert:
    that: staying | length == 0 or raftwood_levels.values() | max >= raftwood_oldest_level
    fail_msg: >-
      The cluster is below feature level {{ raftwood_oldest_level }}, so {{ raftwood_release }} cannot serve beside
      {{ staying | join(', ') }}. Nothing was changed. Either upgrade to {{ raftwood_oldest_release }} with that release's
      playbooks, run "raftwood admin level raise", and then rolling-upgrade.yml. Or take a backup (backup.yml), and run
      full-stop-upgrade.yml on all hosts that are up: it stops the service, and there is no way back below
      {{ raftwood_oldest_release }}. See docs/operations/upgrades.md.
    quiet: true
  vars:
    staying: "{{ raftwood_levels | reject('in', raftwood_stopping | default([])) | list }}"
