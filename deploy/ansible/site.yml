---
# From bare hosts to a cluster that serves; and later: brings the configuration of all nodes up to date, one restart at a
# time. Does not change the release of a running node: that is rolling-upgrade.yml.
- name: Install, configure and start all nodes
  hosts: raftwood
  become: true
  module_defaults:
    ansible.builtin.setup:
      gather_subset: ["!all", "min"]
  # In newer versions of Ansible, any_errors_fatal alone goes on to the next play if a host is unreachable.
  max_fail_percentage: 0
  any_errors_fatal: true
  roles:
    - role: raftwood
