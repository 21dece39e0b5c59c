---
# Refuses a release that could not work here. Sets raftwood_level_known. Needs raftwood_status, unless no node is ready.
# Releases up to 1.1.0 cannot be asked for their level. The two before 1.0.0 have the same version number.
- name: Ask the release for its feature level
  ansible.builtin.shell: |
    set -e
    program={{ raftwood_release_dir | quote }}/raftwood
    if "$program" version --feature-level 2>/dev/null; then exit; fi
    version=$("$program" version)
    case $version in
      'raftwood 1.1.'*) echo 7 ;;
      'raftwood 1.0.'*) echo 6 ;;
      *) case $("$program" admin level --help) in *'admin level'*) echo 5 ;; *) echo 1 ;; esac ;;
    esac
  register: raftwood_level_known
  changed_when: false
  check_mode: false

- name: Check that the release can read what the cluster has written
  ansible.builtin.assert:
    that: raftwood_level_known.stdout | int >= raftwood_level_needed | int
    fail_msg: >-
      The cluster is at feature level {{ raftwood_level_needed }}, and {{ raftwood_release }} knows levels up to
      {{ raftwood_level_known.stdout }}. No node was stopped. See docs/operations/upgrades.md, Roll back.
    quiet: true
  vars:
    raftwood_level_needed: "{{ (raftwood_status.stdout | default('{}') | from_json).featureLevel | default(1) }}"

- name: Check that the release can run the backup job
  ansible.builtin.assert:
    that: raftwood_level_known.stdout | int >= 8
    fail_msg: >-
      {{ raftwood_release }} cannot upload, so its job would save no backup. No node was stopped. Remove
      raftwood_backup_upload, and run site.yml after this playbook to rewrite the job.
    quiet: true
  when: raftwood_backup_upload is truthy and inventory_hostname in raftwood_timer_hosts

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
