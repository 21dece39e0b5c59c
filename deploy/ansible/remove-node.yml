---
# Gives a node's replicas to others and removes it from the cluster:  ansible-playbook remove-node.yml -e node=n2
# Its service is stopped and its data moved aside, if the host can be reached. Asks for the name (-e node_confirmed=true
# answers). Safe to repeat. Afterwards take the host out of the inventory.
- name: Take the node out of the cluster
  hosts: raftwood:!{{ node | default('') }}
  become: true
  module_defaults:
    ansible.builtin.setup:
      gather_subset: ["!all", "min"]
  # In newer versions of Ansible, any_errors_fatal alone goes on to the next play if a host is unreachable.
  max_fail_percentage: 0
  any_errors_fatal: true
  tasks:
    - name: Check the variables
      ansible.builtin.import_role:
        name: raftwood
        tasks_from: variables.yml
      vars:
        raftwood_playbook_options:
          node_confirmed: {type: bool}

    - name: Check that the name is in the inventory and others are left
      ansible.builtin.assert:
        that:
          - node | default('') in groups['raftwood']
          - groups['raftwood'] | length > 1
        fail_msg: "-e node=NAME: {{ node | default('') }} is not in the inventory, or it is the last one."
        quiet: true

    - name: Ask
      ansible.builtin.pause:
        prompt: "{{ node }} will leave the cluster and its data be moved aside. Type its name"
      register: remove_answer
      when: not node_confirmed | default(false) | raftwood_bool

    - name: Check the answer
      ansible.builtin.assert:
        that: remove_answer.user_input == node
        fail_msg: Nothing was changed.
        quiet: true
      when: not node_confirmed | default(false) | raftwood_bool

    - name: Wait until this node is ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: wait.yml
        public: true

    - name: Ask who is in the cluster
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: nodes.yml

    - name: Find the standbys, which need no drain
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: standbys.yml

    - name: Drain and remove it
      ansible.builtin.command:
        argv:
          - "{{ raftwood_program }}"
          - admin
          - nodes
          - "{{ item }}"
          - "{{ remove_name }}"
          - --wait
          - --wait-timeout
          - "{{ raftwood_copy_seconds }}"
          - -e
          - "{{ raftwood_this.endpoint }}"
      environment: "{{ raftwood_environment }}"
      changed_when: true
      run_once: true
      loop: "{{ ['remove'] if remove_name | string in raftwood_standbys else ['drain', 'remove'] }}"
      when: remove_name | string in raftwood_members
      vars:
        remove_name: "{{ hostvars[node].raftwood_node_name | default(node) }}"

    - name: Check that all replicas are equal
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: equal.yml
      run_once: true

- name: Clear the host
  hosts: "{{ node | default('nobody') }}"
  become: true
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Stop scheduled backups
      ansible.builtin.import_role:
        name: raftwood
        tasks_from: no-backup.yml

    - name: Stop the service
      ansible.builtin.systemd:
        name: raftwood.service
        state: stopped
        enabled: false

    - name: Move its data aside
      ansible.builtin.shell: |
        if [ -e /var/lib/raftwood/data ]; then
          mv /var/lib/raftwood/data "/var/lib/raftwood/data.removed-$(date -u +%Y%m%dT%H%M%SZ)" && echo moved
        fi
      register: remove_moved
      changed_when: remove_moved.stdout | default('') == 'moved'
