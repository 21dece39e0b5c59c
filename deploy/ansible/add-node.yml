---
# Adds a host to the cluster and gives it its share of replicas and leaders:  ansible-playbook add-node.yml -e node=n4
# Or several hosts, and splits the data groups to fill them:                   ... -e node=n4,n5,n6 -e grow=true
# grow_groups=N, grow_force=true and grow_end_history=true are --groups, --force and --end-history of
# raftwood admin grow.
# Or standbys, at a second site:                                               ... -e node=s1,s2,s3 -e standby=true
# The host is at the end of the inventory already. Safe to repeat. The other nodes get its address into their
# cluster.initial-nodes, and are not restarted.
- name: Announce the node
  hosts: raftwood:!{{ node | default('') | replace(',', ':!') }}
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
          grow: {type: bool}
          grow_end_history: {type: bool}
          grow_force: {type: bool}
          grow_groups: {type: int}
          standby: {type: bool}

    - name: Check how the cluster was deployed
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: misread.yml

    - name: Check that the name is in the inventory
      ansible.builtin.assert:
        that: (node | default('')).split(',') is subset(groups['raftwood'])
        fail_msg: "-e node=NAME: {{ node | default('') }} is not in the inventory. Add it at the end of the hosts."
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
        public: true

    - name: Ask who is in the cluster
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: nodes.yml

    # A node that lists only itself refuses to add another.
    - name: Update the seed list
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: seeds.yml

    - name: Add the node
      ansible.builtin.command:
        argv: >-
          {{ [raftwood_program, 'admin', 'nodes', 'add', new.name, '--http', new.http, '--raft', new.raft]
          + ['-e', raftwood_this.endpoint] + (['--standby'] if standby | default(false) | raftwood_bool else []) }}
      environment: "{{ raftwood_environment }}"
      changed_when: true
      run_once: true
      when: new.name not in raftwood_members
      loop: "{{ raftwood_nodes | selectattr('host', 'in', node.split(',')) }}"
      loop_control:
        loop_var: new
        label: "{{ new.name }}"

- name: Start the node
  hosts: "{{ node | default('nobody') }}"
  become: true
  module_defaults:
    ansible.builtin.setup:
      gather_subset: ["!all", "min"]
  max_fail_percentage: 0
  any_errors_fatal: true
  tasks:
    - name: Install, configure and start it
      ansible.builtin.include_role:
        name: raftwood
        public: true

    - name: Spread replicas and leaders evenly
      ansible.builtin.command:
        argv:
          - "{{ raftwood_program }}"
          - admin
          - nodes
          - spread
          - --wait
          - --wait-timeout
          - "{{ raftwood_copy_seconds }}"
          - -e
          - "{{ raftwood_endpoints }}"
      environment: "{{ raftwood_environment }}"
      changed_when: true
      run_once: true
      when: not (grow | default(false) | raftwood_bool or standby | default(false) | raftwood_bool)

    - name: Split the data groups and spread them by size
      ansible.builtin.command:
        argv: >-
          {{ [raftwood_program, 'admin', 'grow', '--wait', '-e', raftwood_endpoints]
          + (['--groups', grow_groups | string] if grow_groups is defined else [])
          + (['--end-history'] if grow_end_history | default(false) | raftwood_bool else [])
          + (['--force'] if grow_force | default(false) | raftwood_bool else []) }}
      environment: "{{ raftwood_environment }}"
      register: growth
      changed_when: "'no splits or moves are planned' not in growth.stdout"
      run_once: true
      when: grow | default(false) | raftwood_bool

    - name: Wait until all replicas have caught up
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: caught-up.yml

    - name: Check that all replicas are equal
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: equal.yml

    - name: Ask who is in the cluster
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: nodes.yml

    - name: Show the cluster
      ansible.builtin.debug:
        var: raftwood_member_lines
      run_once: true
