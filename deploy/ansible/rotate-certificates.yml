---
# New keys and certificates for all nodes, one after another. No node restarts:
#   ansible-playbook rotate-certificates.yml [-e raftwood_ca=/media/stick/ca]
# raftwood_ca is where the authority's key is kept. The first doubt stops everything; the old files stay on the controller
# as *.old. A node that is down gets its files too. Hosts that cannot be reached are named at the end.
- name: Look at the cluster
  hosts: raftwood
  become: true
  gather_facts: false
  tasks:
    - name: Check the variables
      ansible.builtin.import_role:
        name: raftwood
        tasks_from: variables.yml

    - name: Look which nodes are down
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: survey.yml

- name: Renew the certificates
  hosts: raftwood
  become: true
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  any_errors_fatal: true
  tasks:
    - name: Pass over a host that does not answer
      ansible.builtin.meta: end_host
      when: not raftwood_reached

    - name: Look how the node is configured
      ansible.builtin.include_role:
        name: raftwood
        tasks_from: found.yml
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

    - name: Ask nothing of a node that was down
      ansible.builtin.meta: end_host
      when: raftwood_is_down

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
      vars:
        raftwood_ignored: "{{ raftwood_down }}"

- name: Name what is left to do
  hosts: raftwood
  gather_facts: false
  tasks:
    - name: Check that the host was reached
      ansible.builtin.assert:
        that: raftwood_reached
        fail_msg: >-
          {{ inventory_hostname }} cannot be reached, and keeps its old certificate. When it is back, run this playbook with
          --limit {{ inventory_hostname }}.
        quiet: true
