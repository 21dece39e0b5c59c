# Three nodes on one machine, for trying and development. docs/operations/containers.md says how to get the image.
# There are no passwords and no TLS, so the ports are published on loopback only.
name: raftwood

x-node: &node
  image: ${RAFTWOOD_IMAGE:-raftwood:1.3.0}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 2g
  # For the cache: three times cache.max-bytes, and 128 MiB.
  shm_size: 320m
  stop_grace_period: 45s
  restart: unless-stopped

x-settings: &settings
  RAFTWOOD_CLUSTER_INITIAL_NODES: n1=n1:8082/n1:9082,n2=n2:8082/n2:9082,n3=n3:8082/n3:9082
  RAFTWOOD_AUTH_ENABLED: "false"
  RAFTWOOD_INSECURE: "true"
  RAFTWOOD_REDIS_SENTINEL_PORT: "26379"
  # Sentinel gives out the published ports, for clients on this machine.
  RAFTWOOD_REDIS_ANNOUNCE_HOST: 127.0.0.1
  # Passed on only if your shell or a .env file sets them. All nodes get the same value.
  # Without them, a node keeps its history and its last level-raise-delay.
  RAFTWOOD_CLUSTER_FOUNDING_WAIT:
  RAFTWOOD_CLUSTER_LEVEL_RAISE_DELAY:
  RAFTWOOD_HISTORY_MAX_BYTES:
  RAFTWOOD_HISTORY_RETENTION:
  RAFTWOOD_REDIS_CLUSTER_PORT:
  RAFTWOOD_REDIS_CLUSTER_TLS_PORT:
  RAFTWOOD_STORAGE_READ_THREADS:

services:
  n1:
    <<: *node
    hostname: n1
    environment:
      <<: *settings
      RAFTWOOD_NODE_NAME: n1
      RAFTWOOD_NODE_ZONE: ${RAFTWOOD_ZONE_N1:-}
      RAFTWOOD_RAFT_HOST: n1
      RAFTWOOD_REDIS_ANNOUNCE_PORT: "6379"
      RAFTWOOD_REDIS_ANNOUNCE_SENTINEL_PORT: "26379"
    ports: ["127.0.0.1:8082:8082", "127.0.0.1:6379:6379", "127.0.0.1:26379:26379"]
    volumes: ["n1:/var/lib/raftwood"]
  n2:
    <<: *node
    hostname: n2
    environment:
      <<: *settings
      RAFTWOOD_NODE_NAME: n2
      RAFTWOOD_NODE_ZONE: ${RAFTWOOD_ZONE_N2:-}
      RAFTWOOD_RAFT_HOST: n2
      RAFTWOOD_REDIS_ANNOUNCE_PORT: "6380"
      RAFTWOOD_REDIS_ANNOUNCE_SENTINEL_PORT: "26380"
    ports: ["127.0.0.1:8083:8082", "127.0.0.1:6380:6379", "127.0.0.1:26380:26379"]
    volumes: ["n2:/var/lib/raftwood"]
  n3:
    <<: *node
    hostname: n3
    environment:
      <<: *settings
      RAFTWOOD_NODE_NAME: n3
      RAFTWOOD_NODE_ZONE: ${RAFTWOOD_ZONE_N3:-}
      RAFTWOOD_RAFT_HOST: n3
      RAFTWOOD_REDIS_ANNOUNCE_PORT: "6381"
      RAFTWOOD_REDIS_ANNOUNCE_SENTINEL_PORT: "26381"
    ports: ["127.0.0.1:8084:8082", "127.0.0.1:6381:6379", "127.0.0.1:26381:26379"]
    volumes: ["n3:/var/lib/raftwood"]

volumes:
  n1:
  n2:
  n3:
