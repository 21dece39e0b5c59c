---
- name: Look how nodes are asked
  ansible.builtin.include_tasks: found.yml
  when: raftwood_tls_found is not defined

# A replica that is copied or replays its log takes as long as its group is large, so that stage has a limit of its own.
- name: Wait for /readyz
  ansible.builtin.uri:
    url: "{{ raftwood_this.url }}/readyz?voter"
    ca_path: "{{ raftwood_authority if raftwood_encrypted else omit }}"
    return_content: true
    status_code: [200, 503]
  register: raftwood_readyz
  until: raftwood_readyz.status == 200 or raftwood_readyz.content | default('') is search('-]replica:.* lag ')
  retries: "{{ (raftwood_ready_seconds | int / 2) | int }}"
  delay: 2
  check_mode: false
  ignore_errors: true

- name: Refuse to go on without it
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} is not ready after {{ raftwood_ready_seconds }} s, and this step needs it. See journalctl -u
      raftwood there. {{ raftwood_readyz.content | default(raftwood_readyz.msg, true) }}
  when: raftwood_readyz is failed

- name: Wait while its replicas catch up
  ansible.builtin.uri:
    url: "{{ raftwood_this.url }}/readyz?voter"
    ca_path: "{{ raftwood_authority if raftwood_encrypted else omit }}"
    return_content: true
  register: raftwood_catching_up
  until: raftwood_catching_up.content | default('') is not search('-]replica:.* lag ')
  retries: "{{ (raftwood_copy_seconds | int / 5) | int }}"
  delay: 5
  failed_when: false
  check_mode: false
  when: raftwood_readyz.status != 200

- name: Wait for /readyz after that
  ansible.builtin.uri:
    url: "{{ raftwood_this.url }}/readyz?voter"
    ca_path: "{{ raftwood_authority if raftwood_encrypted else omit }}"
    return_content: true
  register: raftwood_caught_up
  until: raftwood_caught_up.status == 200
  retries: "{{ (raftwood_ready_seconds | int / 2) | int }}"
  delay: 2
  check_mode: false
  when: raftwood_readyz.status != 200
