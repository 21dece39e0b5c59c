---
# Puts the release beside the others; nothing that runs is touched.
- name: Make the group
  ansible.builtin.group:
    name: raftwood
    system: true

- name: Make the user
  ansible.builtin.user:
    name: raftwood
    group: raftwood
    system: true
    home: /var/lib/raftwood
    create_home: false
    shell: /usr/sbin/nologin
    comment: Raftwood

- name: Make the directory of releases
  ansible.builtin.file:
    path: "{{ raftwood_base }}/releases"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Look for the release
  ansible.builtin.stat:
    path: "{{ raftwood_release_dir }}/raftwood"
  register: raftwood_installed

- name: Unpack the release
  when: not raftwood_installed.stat.exists
  block:
    - name: Make its directory
      ansible.builtin.file:
        path: "{{ raftwood_release_dir }}.new"
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Unpack
      ansible.builtin.unarchive:
        src: "{{ raftwood_tarball }}"
        dest: "{{ raftwood_release_dir }}.new"
        owner: root
        group: root
        extra_opts:
          - --strip-components=1
      when: not ansible_check_mode

    - name: Make the class data for a quick start
      ansible.builtin.command:
        cmd: "{{ raftwood_release_dir | quote }}.new/runtime/bin/java -Xshare:dump -XX:+UseSerialGC"
        creates: "{{ raftwood_release_dir }}.new/runtime/lib/server/classes.jsa"

    - name: Give it its name, now that it is whole
      ansible.builtin.command:
        cmd: mv -T {{ raftwood_release_dir | quote }}.new {{ raftwood_release_dir | quote }}
        creates: "{{ raftwood_release_dir }}"

    # Not before: it holds for the place where the program is.
    - name: Record the classes that a node loads, for a quicker start
      ansible.builtin.command:
        cmd: "{{ raftwood_release_dir | quote }}/raftwood class-data"
        creates: "{{ raftwood_release_dir }}/raftwood.jsa"
      # A busy host may not finish it in time, and a node then makes a simpler cache itself.
      failed_when: false
