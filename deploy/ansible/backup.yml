---
# Writes a backup of the running cluster to the first host whose node is ready, reads it back whole, and keeps the newest
# ones there:
#   ansible-playbook backup.yml [-e backup_directory=/var/backups/raftwood] [-e backup_keep=7] [-e backup_rate=50]
#   [-e backup_fetch=backups]
# backup_rate is in MiB a second; with backup_fetch the file also comes to this controller (through its memory: copy large
# ones with scp). Nothing is locked, clients go on.
- name: Choose a host
  hosts: raftwood
  become: true
  gather_facts: false
  tasks:
    - name: Check the variables
      ansible.builtin.import_role:
        name: raftwood
        tasks_from: variables.yml
      vars:
        raftwood_playbook_options:
          backup_keep: {type: int, minimum: 1}
          backup_rate: {type: float}

    - name: Look which nodes are down
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: survey.yml

    # If no node is ready, the next play waits for one, or fails with the reason.
    - name: Take the first that is ready
      ansible.builtin.group_by:
        key: raftwood_backup_host
      changed_when: false
      when: inventory_hostname == (ready + reached + ansible_play_hosts) | first
      vars:
        reached: >-
          {{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'raftwood_reached'))
          | selectattr(1) | map('first') | list }}
        ready: "{{ reached | zip(reached | map('extract', hostvars, 'raftwood_is_down')) | rejectattr(1) | map('first') | list }}"

- name: Back up the cluster
  hosts: raftwood_backup_host
  become: true
  gather_facts: false
  vars:
    backup_file: >-
      {{ backup_directory | default('/var/backups/raftwood') }}/{{ raftwood_cluster_name | default('raftwood') }}-{{
      backup_moment }}.backup
  tasks:
    - name: Note the moment
      ansible.builtin.set_fact:
        backup_moment: "{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}"

    - name: Wait until the node is ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: wait.yml
        public: true

    - name: Make the directory
      ansible.builtin.file:
        path: "{{ backup_file | dirname }}"
        state: directory
        owner: root
        group: root
        mode: "0700"

    - name: Save
      ansible.builtin.command:
        argv: >-
          {{ [raftwood_program, 'backup', 'save', backup_file, '-e', raftwood_endpoints]
          + (['--rate', backup_rate | string] if backup_rate is defined else []) }}
        creates: "{{ backup_file }}"
      environment: "{{ raftwood_environment }}"

    - name: Read every byte of it again
      ansible.builtin.command:
        argv:
          - "{{ raftwood_program }}"
          - backup
          - inspect
          - "{{ backup_file }}"
      register: backup_inspected
      changed_when: false

    - name: Show what is in it
      ansible.builtin.debug:
        msg: "{{ [inventory_hostname ~ ':' ~ backup_file] + backup_inspected.stdout_lines }}"

    - name: Find older ones
      ansible.builtin.find:
        paths: "{{ backup_file | dirname }}"
        patterns: "{{ raftwood_cluster_name | default('raftwood') | regex_escape }}-[0-9]{8}T[0-9]{6}Z[.]backup$"
        use_regex: true
      register: backup_found

    - name: Look whose the oldest are
      ansible.builtin.command:
        argv: ["{{ raftwood_program }}", backup, inspect, "{{ item }}"]
      loop: >-
        {{ (backup_found.files | map(attribute='path') | select('le', [backup_file | dirname, backup_file | basename] | path_join)
        | sort(reverse=true))[(backup_keep | default(7) | int) :] }}
      register: backup_oldest
      changed_when: false
      failed_when: false

    # The backups of another cluster with this name may be all that is left of it.
    - name: Remove those of this cluster
      ansible.builtin.file:
        path: "{{ item.item }}"
        state: absent
      loop: "{{ backup_oldest.results }}"
      loop_control:
        label: "{{ item.item }}"
      when: item.rc == 0 and (item.stdout | from_json).cluster.id == (backup_inspected.stdout | from_json).cluster.id

    - name: Fetch it
      ansible.builtin.fetch:
        src: "{{ backup_file }}"
        dest: "{{ backup_fetch }}/"
        flat: true
      when: backup_fetch is defined
