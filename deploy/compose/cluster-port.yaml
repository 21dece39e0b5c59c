# Adds the cluster port to compose.yaml; see docs/operations/containers.md.
services:
  n1:
    environment:
      RAFTWOOD_REDIS_CLUSTER_PORT: "7000"
      RAFTWOOD_REDIS_ANNOUNCE_CLUSTER_PORT: "7000"
    ports: ["127.0.0.1:7000:7000"]
  n2:
    environment:
      RAFTWOOD_REDIS_CLUSTER_PORT: "7000"
      RAFTWOOD_REDIS_ANNOUNCE_CLUSTER_PORT: "7001"
    ports: ["127.0.0.1:7001:7000"]
  n3:
    environment:
      RAFTWOOD_REDIS_CLUSTER_PORT: "7000"
      RAFTWOOD_REDIS_ANNOUNCE_CLUSTER_PORT: "7002"
    ports: ["127.0.0.1:7002:7000"]
