---
# Copy this directory to deploy/ansible/inventory and edit it. The order of the hosts is the order of
# cluster.initial-nodes: add at the end, never sort it anew.
raftwood:
  hosts:
    n1:
      ansible_host: db1.example
      # With hosts in three availability zones, give each its own: docs/operations/zones.md.
      # raftwood_zone: eu-west-1a
    n2:
      ansible_host: db2.example
    n3:
      ansible_host: db3.example
