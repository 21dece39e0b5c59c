---
# The first start of a cluster needs all nodes at once: nobody waits for one node before the others are started.
- name: Start the node
  ansible.builtin.systemd:
    name: raftwood.service
    state: started
    enabled: true
    daemon_reload: true
    no_block: true
  register: raftwood_start
  when: not ansible_check_mode or raftwood_running | length > 0

- name: Wait until it is ready
  ansible.builtin.include_tasks: wait.yml
  when: not ansible_check_mode

# A run that met a node that was down has written the files, and has refused the restart.
- name: Look for settings that are newer than the process
  ansible.builtin.shell: |
    started=$(date +%s -d "$(TZ=UTC systemctl show --property=ExecMainStartTimestamp --value raftwood.service)")
    find {{ raftwood_config_file | quote }} /etc/systemd/system/raftwood.service.d/site.conf -newermt "@$((started + 1))"
  register: raftwood_unapplied
  changed_when: raftwood_unapplied.stdout | length > 0
  check_mode: false
  notify: Restart Raftwood
  when: raftwood_running | length > 0

- name: Restart what has to be restarted, one node at a time
  ansible.builtin.meta: flush_handlers

- name: Make the first user
  ansible.builtin.include_tasks: first-user.yml
  when:
    - raftwood_has_auth
    - not ansible_check_mode

- name: Check that a majority serves
  ansible.builtin.uri:
    url: "{{ raftwood_this.url }}/exist?key=%00ansible&consistency=linearizable"
    ca_path: "{{ raftwood_authority if raftwood_encrypted else omit }}"
    url_username: "{{ raftwood_admin_user if raftwood_has_auth else omit }}"
    url_password: "{{ raftwood_admin_password if raftwood_has_auth else omit }}"
    force_basic_auth: "{{ raftwood_has_auth }}"
    status_code:
      - 200
      - 404
  when: not ansible_check_mode
