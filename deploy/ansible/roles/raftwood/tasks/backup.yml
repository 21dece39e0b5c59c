---
- name: Install the timer
  when: inventory_hostname in raftwood_timer_hosts
  block:
    # So that a job that never starts is overdue too.
    - name: Tell the cluster to expect backups
      ansible.builtin.command:
        argv: ["{{ raftwood_program }}", backup, expect, "{{ raftwood_backup_max_age }}", -e, "{{ raftwood_endpoints }}"]
      environment: "{{ raftwood_environment }}"
      changed_when: false

    - name: Make the directories of backups and of the job's login
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        owner: root
        group: root
        mode: "0700"
      loop:
        - "{{ raftwood_backup_directory }}"
        - "{{ raftwood_job_login }}"

    - name: Give the job a user that can only take backups
      ansible.builtin.script:
        cmd: backup-user.sh {{ raftwood_program }} {{ raftwood_job_environment.RAFTWOOD_USER }} {{ raftwood_job_login }}
      environment: "{{ raftwood_environment | combine({'RAFTWOOD_ENDPOINTS': raftwood_endpoints}) }}"
      register: raftwood_job_user
      changed_when: raftwood_job_user.stdout | trim | length > 0
      throttle: 1
      when: "'RAFTWOOD_USER' in raftwood_job_environment"

    - name: Write the job
      ansible.builtin.template:
        src: backup-job.j2
        dest: /etc/raftwood/backup-job
        owner: root
        group: root
        mode: "0600"
      no_log: true
      diff: false

    - name: Write its units
      ansible.builtin.template:
        src: "{{ item }}.j2"
        dest: /etc/systemd/system/{{ item }}
        owner: root
        group: root
        mode: "0644"
      loop:
        - raftwood-backup.service
        - raftwood-backup.timer
      register: raftwood_backup_units

    - name: Start the timer
      ansible.builtin.systemd:
        name: raftwood-backup.timer
        state: "{{ 'restarted' if raftwood_backup_units.changed else 'started' }}"
        enabled: true
        daemon_reload: true
      when: not ansible_check_mode

- name: Do without the timer
  when: inventory_hostname not in raftwood_timer_hosts
  block:
    - name: Remove the timer
      ansible.builtin.include_tasks: no-backup.yml

    # After a failure, the alert's runbook entry has this command.
    - name: Tell the cluster to expect no backups, and remove the job's user
      ansible.builtin.command:
        argv: "{{ [raftwood_program] + item + ['-e', raftwood_endpoints] }}"
      loop:
        - [backup, expect, "0"]
        - [user, rm, backup-job]
      environment: "{{ raftwood_environment }}"
      register: raftwood_unexpected
      changed_when: raftwood_unexpected.rc == 0
      failed_when: false
      when:
        - raftwood_timer.stat.exists
        - groups['raftwood'] | map('extract', hostvars) | map(attribute='raftwood_backup_schedule', default='') | select | list == []
