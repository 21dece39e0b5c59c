---
- name: Look for the timer of backups
  ansible.builtin.stat:
    path: /etc/systemd/system/raftwood-backup.timer
  register: raftwood_timer

- name: Remove it, and keep the backups
  when: raftwood_timer.stat.exists | default(false)
  block:
    - name: Stop the timer
      ansible.builtin.systemd:
        name: raftwood-backup.timer
        state: stopped
        enabled: false

    - name: Remove its files
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/raftwood/backup-job
        - "{{ raftwood_job_login }}"
        - /etc/systemd/system/raftwood-backup.service
        - /etc/systemd/system/raftwood-backup.timer

    - name: Let systemd forget the timer
      ansible.builtin.systemd:
        daemon_reload: true
