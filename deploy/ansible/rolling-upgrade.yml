---
# Another release, and whatever else has changed in the inventory, node by node: the nodes that lead least go first. Every
# step is behind a gate, and the first doubt stops everything with the other nodes untouched. Run again after the repair:
# nodes that are done are passed over. At the end the cluster's feature level is raised, and with that the way back to the
# older release is closed. -e raftwood_raise_level=false leaves it open for cluster.level-raise-delay. Back to the older
# release: the same with its archive. When a node does not come up with what it has now, -e raftwood_repair=true does not
# wait for it; that node then goes first. A cluster that is too old for this is refused: see full-stop-upgrade.yml.
- name: Look at the cluster and bring the release to all hosts
  hosts: raftwood
  become: true
  module_defaults:
    ansible.builtin.setup:
      gather_subset: ["!all", "min"]
  # In newer versions of Ansible, any_errors_fatal alone goes on to the next play if a host is unreachable.
  max_fail_percentage: 0
  any_errors_fatal: true
  tasks:
    - name: Check what is asked
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: preflight.yml
        public: true
      vars:
        raftwood_playbook_options:
          raftwood_repair: {type: bool}
          raftwood_raise_level: {type: bool}

    - name: Check that every node is ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: others-ready.yml
      when: not raftwood_repair | default(false) | raftwood_bool

    - name: Find the node to repair
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: survey.yml
      when: raftwood_repair | default(false) | raftwood_bool

    - name: Bring the release
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: install.yml

    - name: Check that all replicas have caught up
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: caught-up.yml
      vars:
        raftwood_ignored: "{{ raftwood_down | default([]) }}"
        # The current release may be what is broken.
        raftwood_status_program: >-
          {{ raftwood_release_dir if raftwood_is_down | default(false) and raftwood_unpacked else raftwood_current }}/raftwood
      when: raftwood_down | default([]) | length < groups['raftwood'] | length

    - name: Check that the release knows the cluster's feature level and settings
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: compatible.yml
      when: raftwood_unpacked

    - name: Pause healing
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: pause-healing.yml

    - name: Count the groups that each node leads
      ansible.builtin.set_fact:
        raftwood_leads: >-
          {{ -1 if raftwood_running == '' or raftwood_is_down | default(false) else
          (raftwood_status.stdout | from_json).replicas | selectattr('node', 'equalto', raftwood_node_name | string)
          | map(attribute='role') | map('lower') | select('equalto', 'leader') | list | length }}

    - name: Put the nodes in order, leaders last
      ansible.builtin.add_host:
        name: "{{ item.host }}"
        groups: raftwood_in_order
      changed_when: false
      run_once: true
      loop: "{{ raftwood_order | sort(attribute='leads') }}"
      loop_control:
        label: "{{ item.host }} leads {{ item.leads }}"
      vars:
        raftwood_order: >-
          {%- set order = [] -%}
          {%- for host in ansible_play_hosts -%}
          {%- set _ = order.append({'host': host, 'leads': hostvars[host].raftwood_leads | int}) -%}
          {%- endfor -%}
          {{ order }}

- name: Upgrade one node after another
  hosts: raftwood_in_order
  become: true
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  any_errors_fatal: true
  vars:
    raftwood_upgrading: true
  tasks:
    - name: Pass over the node if it is done
      ansible.builtin.meta: end_host
      when: raftwood_running == raftwood_linked == raftwood_release and not raftwood_is_down | default(false)

    - name: Check that the other nodes are ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: others-ready.yml

    - name: Configure
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: config.yml

    - name: Take the release into use
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: switch.yml

    - name: Restart
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: restart.yml

    - name: Check that all replicas have caught up
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: caught-up.yml

    - name: Check that all replicas are equal
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: equal.yml

- name: Use what all nodes know now
  hosts: raftwood
  become: true
  gather_facts: false
  tasks:
    - name: Resume healing
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: resume-healing.yml

    - name: Raise the feature level
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: level.yml
      when: raftwood_raise_level | default(true) | raftwood_bool
      run_once: true

- name: Tidy up
  hosts: raftwood
  become: true
  gather_facts: false
  tasks:
    - name: Remove old releases
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: prune.yml
