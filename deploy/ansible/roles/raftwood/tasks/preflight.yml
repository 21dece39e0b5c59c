---
- name: Check the variables
  ansible.builtin.import_tasks: variables.yml

# The variables can overrule the facts. They come second, because reading a fact through one is deprecated.
- name: Check that the host will do
  ansible.builtin.assert:
    that:
      - ansible_facts.service_mgr | default('') == 'systemd' or ansible_service_mgr | default('') == 'systemd'
      - ansible_facts.architecture | default('') == wanted or ansible_architecture | default('') == wanted
    fail_msg: The host needs systemd, and the architecture of raftwood_tarball (x86_64 or aarch64).
    quiet: true
  vars:
    wanted: "{{ 'aarch64' if 'aarch64' in raftwood_tarball | basename else 'x86_64' }}"

- name: Check that the addresses are allowed
  ansible.builtin.assert:
    that: raftwood_is_insecure or raftwood_address is match('127[.]') or raftwood_has_tls and raftwood_has_auth
    fail_msg: >-
      {{ inventory_hostname }} would listen on {{ raftwood_address }} for everybody. Leave raftwood_tls and raftwood_auth
      on; or put a firewall before both ports and set raftwood_insecure to true.
    quiet: true

- name: Check that there is a password for the first user
  ansible.builtin.assert:
    that: not raftwood_has_auth or raftwood_admin_password is not number and raftwood_admin_password | length > 0
    fail_msg: raftwood_admin_password is empty, or a number without quotes; leave it out, and one is made.
    quiet: true

- name: Find the release
  ansible.builtin.include_tasks: release.yml

- name: Choose how nodes speak with each other
  ansible.builtin.include_tasks: tls.yml

- name: Check the cluster's feature level
  ansible.builtin.include_tasks: floor.yml

- name: Check the schedule of backups
  ansible.builtin.include_tasks: backup-preflight.yml
  when: raftwood_backup_schedule is truthy
