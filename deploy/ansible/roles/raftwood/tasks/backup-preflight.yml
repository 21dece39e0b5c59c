---
- name: Let systemd read the schedule
  ansible.builtin.command:
    argv: [systemd-analyze, calendar, --, "{{ raftwood_backup_schedule }}"]
  register: raftwood_calendar
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check the variables of backups
  ansible.builtin.assert:
    that: item.fits
    fail_msg: "raftwood_backup_{{ item.name }} must be {{ item.rule }}. Nothing was changed."
    quiet: true
  loop:
    - name: schedule
      rule: a calendar event of systemd, in quotes, such as '*-*-* 02:17'
      fits: "{{ raftwood_calendar.rc == 0 }}"
    - name: hosts
      rule: hosts of the group raftwood
      fits: "{{ raftwood_timer_hosts | length > 0 and raftwood_timer_hosts is subset(groups['raftwood']) }}"
    - name: directory
      rule: an absolute path of letters, digits and _.-/
      fits: "{{ raftwood_backup_directory is match('/[A-Za-z0-9_./-]+$') }}"
    - name: keep
      rule: at least 1
      fits: "{{ raftwood_backup_keep | int >= 1 }}"
    - name: max_age
      rule: 0 or an age in m, h or d, such as 26h
      fits: "{{ raftwood_backup_max_age | string is match('(0|[0-9]+[mhd])$') }}"
