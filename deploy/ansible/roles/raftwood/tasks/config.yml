---
- name: Make the directories of the configuration
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: raftwood
    mode: "0750"
  loop:
    - /etc/raftwood
    - /etc/raftwood/secrets

- name: Write the secrets
  ansible.builtin.copy:
    # Without the filter, ansible-core before 2.19 reformats a text that looks like JSON.
    content: "{{ item.content | string if item.content is string else item.content }}"
    dest: /etc/raftwood/secrets/{{ item.name }}
    owner: root
    group: raftwood
    mode: "0640"
  loop: "{{ raftwood_secret_files }}"
  loop_control:
    label: "{{ item.name }}"
  no_log: true
  diff: false
  notify: Restart Raftwood

- name: Bring the certificate
  ansible.builtin.include_tasks: certificates.yml
  when: raftwood_has_tls

- name: Write the configuration
  ansible.builtin.template:
    src: raftwood.yaml.j2
    dest: "{{ raftwood_config_file }}"
    owner: root
    group: raftwood
    mode: "0640"
    # Nothing can check it before the program and the certificate are there: a --check of a bare host.
    validate: >-
      {{ 'test -r %s' if ansible_check_mode
      and not (raftwood_installed.stat.exists and (not raftwood_has_tls or raftwood_certificate.stat.exists))
      else raftwood_release_dir ~ '/raftwood config validate --config %s' }}
  notify: Restart Raftwood

- name: Install the unit
  ansible.builtin.copy:
    src: raftwood.service
    dest: /etc/systemd/system/raftwood.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart Raftwood

- name: Make the directory of this site's additions
  ansible.builtin.file:
    path: /etc/systemd/system/raftwood.service.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write this site's additions to the unit
  ansible.builtin.template:
    src: site.conf.j2
    dest: /etc/systemd/system/raftwood.service.d/site.conf
    owner: root
    group: root
    mode: "0644"
  notify: Restart Raftwood
