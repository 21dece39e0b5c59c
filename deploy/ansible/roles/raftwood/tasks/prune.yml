---
- name: Find the releases
  ansible.builtin.find:
    paths: "{{ raftwood_base }}/releases"
    file_type: directory
  register: raftwood_releases

- name: Remove old releases
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ raftwood_old[(raftwood_keep_releases | int - 1) :] }}"
  vars:
    # Not the filter difference, which loses the order in newer versions of ansible-core.
    raftwood_old: >-
      {{ raftwood_releases.files | sort(attribute='ctime', reverse=true) | map(attribute='path')
      | reject('equalto', raftwood_release_dir) | list }}
