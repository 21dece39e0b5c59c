---
# Stops all nodes and removes Raftwood with ALL DATA from their hosts. Asks for the cluster's name.
- name: Destroy the cluster
  hosts: raftwood
  become: true
  gather_facts: false
  vars_prompt:
    - name: destroy_name
      prompt: This removes the cluster and all its data. Type the cluster's name (raftwood_cluster_name)
      private: false
  tasks:
    - name: Check the name
      ansible.builtin.assert:
        that: destroy_name | string == raftwood_cluster_name | default('raftwood') | string
        fail_msg: "That is not the cluster's name ({{ raftwood_cluster_name | default('raftwood') }}). Nothing was changed."
        quiet: true

    - name: Stop scheduled backups
      ansible.builtin.import_role:
        name: raftwood
        tasks_from: no-backup.yml

    - name: Look for the unit
      ansible.builtin.stat:
        path: /etc/systemd/system/raftwood.service
      register: destroy_unit

    - name: Stop the node
      ansible.builtin.systemd:
        name: raftwood.service
        state: stopped
        enabled: false
      when: destroy_unit.stat.exists

    - name: Remove its files
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/systemd/system/raftwood.service
        - /etc/systemd/system/raftwood.service.d
        - /usr/local/bin/raftwood
        - /opt/raftwood
        - /etc/raftwood

    - name: Remove its data
      ansible.builtin.shell: |
        [ -e /var/lib/raftwood ] || exit 0
        find /var/lib/raftwood -mindepth 1 -delete
        # It may be where a disk is mounted.
        rmdir /var/lib/raftwood 2>/dev/null || true
        echo removed
      register: destroy_data
      changed_when: destroy_data.stdout == 'removed'

    - name: Remove the user
      ansible.builtin.user:
        name: raftwood
        state: absent

    - name: Let systemd forget the unit
      ansible.builtin.systemd:
        daemon_reload: true
