---
- name: Check what is asked
  ansible.builtin.include_tasks: preflight.yml
- name: Install the release
  ansible.builtin.include_tasks: install.yml
- name: Take the release into use
  ansible.builtin.include_tasks: switch.yml
- name: Configure
  ansible.builtin.include_tasks: config.yml
- name: Start
  ansible.builtin.include_tasks: service.yml
- name: Schedule backups
  ansible.builtin.include_tasks: backup.yml
