# Configuration of one Raftwood node. Every setting: docs/reference/configuration.md, or "raftwood config docs".
# Checked by:  raftwood config validate --config /etc/raftwood/raftwood.yaml
#
# As it stands this node is a cluster of its own on loopback. For three nodes: name them, bind http.host and raft.host
# to the host's address, and list all nodes, equal and in the same order everywhere.
node:
  name: n1
  data-dir: /var/lib/raftwood/data
http:
  host: 127.0.0.1
  port: 8082
raft:
  host: 127.0.0.1
  port: 9082
# Ports for Redis clients, on the address http.host. Each is closed until set; the last three need the tls section.
#redis:
#  port: 6379
#  sentinel-port: 26379
#  cluster-port: 7000
#  tls-port: 6380
#  sentinel-tls-port: 26380
#  cluster-tls-port: 7001
#cluster:
#  name: production
#  initial-nodes:
#    - {name: n1, http: "db1.example:8082", raft: "db1.example:9082"}
#    - {name: n2, http: "db2.example:8082", raft: "db2.example:9082"}
#    - {name: n3, http: "db3.example:8082", raft: "db3.example:9082"}
# Beyond loopback nodes need certificates and users passwords. "raftwood cluster new" makes the files of all nodes, this
# one included; the service has to be able to read them.
#tls: {ca: /etc/raftwood/tls/ca.crt, certificate: /etc/raftwood/tls/node.crt, key: /etc/raftwood/tls/node.key}
#https: {port: 8443}
#auth: {enabled: true}
# Without them, and with a firewall before all ports:
#insecure: true
