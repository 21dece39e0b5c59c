---
# Gives a node an empty disk, or a new host its name:  ansible-playbook replace-node.yml -e replace=n2
# The node rejoins as its next incarnation, and the cluster brings its replicas there. The other nodes must all be ready.
# An old data directory is moved aside, not deleted; that is asked for first (-e replace_confirmed=true answers).
- name: Check that the others can do without the node
  hosts: raftwood:!{{ replace | default('') }}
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
          replace_confirmed: {type: bool}

    - name: Check how the cluster was deployed
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: misread.yml

    - name: Check that the name is in the inventory and others are left
      ansible.builtin.assert:
        that:
          - replace | default('') in groups['raftwood']
          - groups['raftwood'] | length > 2
        fail_msg: "-e replace=NAME: {{ replace | default('') }} is not in the inventory, or there is no majority without it."
        quiet: true

    - name: Find the release
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: release.yml

    - name: Check the cluster's feature level
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: floor.yml

    - name: Wait until this node is ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: wait.yml

- name: Replace the node
  hosts: "{{ replace | default('nobody') }}"
  become: true
  module_defaults:
    ansible.builtin.setup:
      gather_subset: ["!all", "min"]
  max_fail_percentage: 0
  any_errors_fatal: true
  tasks:
    - name: Look for old data
      ansible.builtin.stat:
        path: /var/lib/raftwood/data/identity
      register: replace_old

    - name: Ask
      ansible.builtin.pause:
        prompt: "{{ replace }} has data of a node. Type its name to have it moved aside and the node made anew"
      register: replace_answer
      when: replace_old.stat.exists and not replace_confirmed | default(false) | raftwood_bool

    - name: Check the answer
      ansible.builtin.assert:
        that: replace_answer.user_input == replace
        fail_msg: Nothing was changed.
        quiet: true
      when: replace_answer is not skipped

    - name: Move the old data aside
      when: replace_old.stat.exists
      block:
        - name: Stop the node
          ansible.builtin.systemd:
            name: raftwood.service
            state: stopped

        - name: Rename its data
          ansible.builtin.command:
            argv:
              - mv
              - /var/lib/raftwood/data
              - /var/lib/raftwood/data.replaced-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}
          changed_when: true

    - name: Install, configure and start it
      ansible.builtin.include_role:
        name: raftwood
        public: true

    - name: Wait until all replicas have caught up
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: caught-up.yml
      vars:
        raftwood_copying: true

    - name: Check that all replicas are equal
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: equal.yml

    - name: Ask who is in the cluster
      ansible.builtin.command:
        argv:
          - "{{ raftwood_program }}"
          - admin
          - status
          - -e
          - "{{ raftwood_endpoints }}"
      environment: "{{ raftwood_environment }}"
      register: replace_status
      changed_when: false

    - name: Show the cluster
      ansible.builtin.debug:
        var: replace_status.stdout_lines
