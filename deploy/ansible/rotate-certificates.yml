---
# New keys and certificates for all nodes, one after another. No node restarts:
#   ansible-playbook rotate-certificates.yml [-e raftwood_ca=/media/stick/ca]
# raftwood_ca is where the authority's key is kept. The first doubt stops everything; the old files stay on the controller
# as *.old.
- name: Renew the certificates
  hosts: raftwood
  become: true
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  any_errors_fatal: true
  tasks:
    - name: Check the variables
      ansible.builtin.import_role:
        name: raftwood
        tasks_from: variables.yml

    - name: Wait until the node is ready
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: wait.yml
        public: true

    - name: Check that the cluster has certificates
      ansible.builtin.assert:
        that: raftwood_has_tls and raftwood_config_found.tls is defined
        fail_msg: raftwood_tls is off or the node has no certificate, so there is nothing to renew.
        quiet: true

    - name: Make a new key and certificate
      ansible.builtin.command:
        argv:
          - "{{ raftwood_controller_program }}"
          - cluster
          - renew
          - "{{ raftwood_certificates }}"
          - "{{ raftwood_node_name }}"
          - --ca
          - "{{ raftwood_ca }}"
      delegate_to: localhost
      become: false
      changed_when: true

    - name: Bring them
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: certificates.yml

    - name: Check that new connections find the new certificate
      ansible.builtin.command:
        argv:
          - python3
          - -c
          - |
            import ssl, sys
            host, port, file = sys.argv[1:]
            shown = "".join(ssl.get_server_certificate((host, int(port))).split())
            # The file may hold a chain, too.
            sys.exit(shown not in "".join(open(file).read().split()))
          - "{{ raftwood_address }}"
          - "{{ raftwood_https_port }}"
          - "{{ raftwood_tls_directory }}/node.crt"
      register: rotate_found
      until: rotate_found.rc == 0
      retries: 10
      delay: 1
      changed_when: false

    - name: Check that all replicas have caught up
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: caught-up.yml
