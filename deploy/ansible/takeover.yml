---
# After the loss of the first site, makes its standbys a cluster:  ansible-playbook takeover.yml -e standbys=s1,s2,s3
# Shows to which moment each group is recovered, and asks (-e takeover_confirmed=true answers). THE OLD CLUSTER ENDS FOR GOOD,
# and writes that the standbys lack are lost. No other host is touched. Safe to repeat after an interruption.
- name: Take over
  hosts: "{{ standbys | default('raftwood[0]') }}"
  become: true
  gather_facts: false
  # In newer versions of Ansible, any_errors_fatal alone goes on to the next play if a host is unreachable.
  max_fail_percentage: 0
  any_errors_fatal: true
  vars:
    takeover_recover: ["{{ raftwood_program }}", admin, unsafe-recover, --config, "{{ raftwood_config_file }}"]
    takeover_assists: "{{ inventory_hostname != ansible_play_hosts_all[0] }}"
    takeover_names: "{{ raftwood_nodes | selectattr('host', 'in', ansible_play_hosts_all) | map(attribute='name') | list }}"
    takeover_words: "{{ takeover_plan.stdout | regex_findall(\"Type '(.*)' to continue\") | first }}"
  tasks:
    - name: Check the variables
      ansible.builtin.import_role:
        name: raftwood
        tasks_from: variables.yml
      vars:
        raftwood_playbook_options:
          takeover_confirmed: {type: bool}

    - name: Check that the names are in the inventory
      ansible.builtin.assert:
        that: (standbys | default('')).split(',') is subset(groups['raftwood'])
        fail_msg: "-e standbys=NAME,...: {{ standbys | default('') }} is not in the inventory. Nothing was changed."
        quiet: true

    - name: Look how nodes are asked
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: found.yml
        public: true

    - name: Recover
      block:
        - name: Stop the node
          ansible.builtin.systemd:
            name: raftwood.service
            state: stopped

        - name: Let the first host recover this one
          ansible.builtin.command:
            argv: >-
              {{ ['systemd-run', '--collect', '--unit=raftwood-assist', '--uid=raftwood'] + takeover_recover
              + ['--assist', '--confirm', raftwood_this.name] }}
          changed_when: true
          when: takeover_assists | bool

        - name: Wait until it listens
          ansible.builtin.wait_for:
            host: "{{ raftwood_address }}"
            port: "{{ raftwood_raft_port }}"
            timeout: "{{ raftwood_ready_seconds }}"
          when: takeover_assists | bool

        # Without a confirmation, the command shows its plan and changes nothing.
        - name: Plan the recovery
          ansible.builtin.command:
            argv: "{{ ['runuser', '-u', 'raftwood', '--'] + takeover_recover }}"
            stdin: "no"
          register: takeover_plan
          changed_when: false
          failed_when: "'to continue' not in takeover_plan.stdout"
          run_once: true

        - name: Show the plan
          ansible.builtin.debug:
            msg: "{{ takeover_plan.stdout_lines[:-1] }}"
          run_once: true

        - name: Ask
          ansible.builtin.pause:
            prompt: "Type '{{ takeover_words }}' to continue"
          register: takeover_answer
          when: not takeover_confirmed | default(false) | raftwood_bool

        - name: Check the answer, and that the plan has found all these hosts
          ansible.builtin.assert:
            that:
              - takeover_answer is skipped or takeover_answer.user_input == takeover_words
              - takeover_words.split()[1:] | intersect(takeover_names) == []
            fail_msg: Nothing was changed.
            quiet: true

        - name: Carry it out
          ansible.builtin.command:
            argv: "{{ ['runuser', '-u', 'raftwood', '--'] + takeover_recover + ['--confirm', takeover_words] }}"
          changed_when: true
          run_once: true

        - name: Wait until the assistant has ended
          ansible.builtin.command: systemctl is-active raftwood-assist # noqa: command-instead-of-module
          register: takeover_assistant
          until: takeover_assistant.rc != 0
          retries: 60
          delay: 1
          changed_when: false
          failed_when: takeover_assistant.rc == 0
      always:
        - name: Leave no assistant
          ansible.builtin.command: systemctl stop raftwood-assist # noqa: command-instead-of-module
          changed_when: false
          failed_when: false

        - name: Start the node
          ansible.builtin.systemd:
            name: raftwood.service
            state: started
            no_block: true

    - name: Wait until it is ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: wait.yml
