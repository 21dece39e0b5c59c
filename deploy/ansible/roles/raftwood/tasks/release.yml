---
# Sets raftwood_release (a name for exactly these bytes), raftwood_release_dir, raftwood_running (the release of the
# process that runs, or empty) and raftwood_linked (the release that current names, or empty).
- name: Look at the archive
  ansible.builtin.stat:
    path: "{{ raftwood_tarball }}"
    checksum_algorithm: sha256
  delegate_to: localhost
  become: false
  register: raftwood_archive

- name: Check that the archive is there
  ansible.builtin.assert:
    that: raftwood_archive.stat.exists
    fail_msg: "{{ raftwood_tarball }} is missing on this controller. Set raftwood_tarball to a release's archive."
    quiet: true

- name: Name the release
  ansible.builtin.set_fact:
    raftwood_release: >-
      {{ raftwood_tarball | basename | regex_replace('^raftwood-(.*)-linux-(x86_64|aarch64)[.]tar[.]gz$', '\1')
      }}-{{ raftwood_archive.stat.checksum[:12] }}

- name: Name its directory
  ansible.builtin.set_fact:
    raftwood_release_dir: "{{ raftwood_base }}/releases/{{ raftwood_release }}"

- name: Ask what runs
  ansible.builtin.shell: |
    pid=$(systemctl show --property=MainPID --value raftwood.service)
    if [ "${pid:-0}" -gt 0 ]; then readlink "/proc/$pid/exe"; fi
    printf 'current='
    readlink {{ raftwood_current | quote }} || echo none
  register: raftwood_executable
  changed_when: false
  check_mode: false

- name: Note what runs
  ansible.builtin.set_fact:
    raftwood_running: >-
      {{ raftwood_executable.stdout | regex_search('^/opt/raftwood/releases/([^/]+)/runtime', '\1', multiline=True)
      | default([''], true) | first }}
    raftwood_linked: >-
      {{ raftwood_executable.stdout | regex_search('^current=.*/releases/([^/]+)$', '\1', multiline=True)
      | default([''], true) | first }}
