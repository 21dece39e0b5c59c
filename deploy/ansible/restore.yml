---
# Puts a backup into a new cluster that holds nothing:  ansible-playbook restore.yml -e backup=/var/backups/raftwood/X.backup
# The file is on the first host; -e backup_from=controller takes it from this controller. Asks for the cluster's name
# (-e restore_name=NAME answers). Interrupted, run it again. Let clients in when it has ended.
- name: Restore the cluster
  hosts: raftwood[0]
  become: true
  gather_facts: false
  vars_prompt:
    - name: restore_name
      prompt: Everything in the backup goes into this cluster, which must be empty. Type the cluster's name
      private: false
  tasks:
    - name: Check the variables
      ansible.builtin.import_role:
        name: raftwood
        tasks_from: variables.yml
      vars:
        raftwood_playbook_options:
          backup_from: {type: str, choices: [host, controller]}

    - name: Check the name
      ansible.builtin.assert:
        that:
          - restore_name | string == raftwood_cluster_name | default('raftwood') | string
          - backup is defined
        fail_msg: That is not the cluster's name, or -e backup=FILE is missing. Nothing was changed.
        quiet: true

    - name: Wait until the node is ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: wait.yml
        public: true

    - name: Check that the other nodes are ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: others-ready.yml

    - name: Bring the file
      ansible.builtin.copy:
        src: "{{ backup }}"
        dest: "{{ restore_file }}"
        owner: root
        group: root
        mode: "0600"
      when: restore_brought
      vars: &where
        restore_brought: "{{ backup_from | default('host') == 'controller' }}"
        restore_file: "{{ '/var/tmp/raftwood-restore.backup' if restore_brought else backup }}"

    - name: Restore
      ansible.builtin.command:
        argv:
          - "{{ raftwood_program }}"
          - backup
          - restore
          - "{{ restore_file }}"
          - -e
          - "{{ raftwood_endpoints }}"
      environment: "{{ raftwood_environment }}"
      register: restore_done
      changed_when: true
      vars: *where

    - name: Show what was restored
      ansible.builtin.debug:
        var: restore_done.stdout_lines

    - name: Check that all replicas are equal
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: equal.yml

    - name: Remove the copy
      ansible.builtin.file:
        path: /var/tmp/raftwood-restore.backup
        state: absent
