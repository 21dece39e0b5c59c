---
# Stops all nodes, and starts them with another release: for a cluster that is too old for rolling-upgrade.yml. Clients are
# not served meanwhile, and the former release cannot open the data afterwards, so run backup.yml first.
# Leave a dead host out with --limit '!n3', and run this again when it is back: nodes that are done are not stopped.
- name: Bring the release to all hosts, and stop their nodes
  hosts: raftwood
  become: true
  module_defaults:
    ansible.builtin.setup:
      gather_subset: ["!all", "min"]
  # In newer versions of Ansible, any_errors_fatal alone goes on to the next play if a host is unreachable.
  max_fail_percentage: 0
  any_errors_fatal: true
  vars:
    raftwood_stopping: "{{ ansible_play_hosts_all }}"
  tasks:
    - name: Check what is asked
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: preflight.yml
        public: true

    - name: Bring the release
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: install.yml

    - name: Check that the release knows the cluster's feature level and settings
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: compatible.yml
      when: raftwood_unpacked

    - name: Stop the node unless it is done
      when: raftwood_linked != '' and raftwood_running != raftwood_release
      block:
        - name: Stop the node
          ansible.builtin.systemd:
            name: raftwood.service
            state: stopped

        # A node that comes back with the former release fails to start, and after five times systemd refuses the next start.
        - name: Forget failed starts
          ansible.builtin.command: systemctl reset-failed raftwood.service # noqa: command-instead-of-module
          changed_when: false
          failed_when: false

- name: Start all nodes with the release
  ansible.builtin.import_playbook: site.yml
  when: not ansible_check_mode
