package io.raftwood.bench.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The other stores that are compared with Raftwood when they are installed. */
public enum Software {
  /** By its JSON gateway, and by gRPC. */
  etcd("Debian: apt-get install etcd-server") {
    @Override
    public Optional<Path> installed() {
      return ServerGroup.program("etcd");
    }

    @Override
    List<Peer> start(Path program, Path directory, ServerGroup servers)
        throws IOException, InterruptedException {
      return EtcdServers.start(program, directory, servers);
    }
  },
  /** ZooKeeper, run from its jar. */
  zookeeper("Debian: apt-get install zookeeper") {
    @Override
    public Optional<Path> installed() {
      return Optional.of(Path.of("/usr/share/java/zookeeper.jar")).filter(Files::isReadable);
    }

    @Override
    List<Peer> start(Path program, Path directory, ServerGroup servers)
        throws IOException, InterruptedException {
      return ZooKeeperServers.start(program, directory, servers);
    }
  },
  /** Redis, or Valkey, which speaks the same protocol. */
  redis("Debian: apt-get install redis-server or valkey-server") {
    @Override
    public Optional<Path> installed() {
      return ServerGroup.program("valkey-server", "redis-server");
    }

    @Override
    List<Peer> start(Path program, Path directory, ServerGroup servers)
        throws IOException, InterruptedException {
      return RedisServers.start(program, directory, servers);
    }
  },
  /** Kvrocks: the Redis protocol on RocksDB. */
  kvrocks("conda-forge: micromamba install kvrocks") {
    @Override
    public Optional<Path> installed() {
      return ServerGroup.program("kvrocks");
    }

    @Override
    List<Peer> start(Path program, Path directory, ServerGroup servers)
        throws IOException, InterruptedException {
      return KvrocksServer.start(program, directory, servers);
    }
  },
  /** NATS with JetStream storage. */
  nats("Debian: apt-get install nats-server") {
    @Override
    public Optional<Path> installed() {
      return ServerGroup.program("nats-server");
    }

    @Override
    List<Peer> start(Path program, Path directory, ServerGroup servers)
        throws IOException, InterruptedException {
      return NatsServers.start(program, directory, servers);
    }
  };

  private final String installation;

  Software(String installation) {
    this.installation = installation;
  }

  /** Says that it is not installed, and what to do. */
  public String absence() {
    return this + ": absent (" + installation + ")";
  }

  /** Whether its servers can be started at a {@link Distance} from each other. */
  public boolean canBeDistant() {
    return this == etcd || this == redis;
  }

  /** Its program, if it is here. */
  public abstract Optional<Path> installed();

  /**
   * Starts a fresh cluster in {@code directory} and waits until it stores values.
   *
   * @param servers takes its processes, whatever happens
   * @return a peer for each protocol that it speaks
   */
  abstract List<Peer> start(Path program, Path directory, ServerGroup servers)
      throws IOException, InterruptedException;

  /** Like {@link #start(Path, Path, ServerGroup)}; nothing is left when it fails. */
  public List<Peer> start(
      Path program, Path directory, Map<String, String> environment, Distance distance)
      throws IOException, InterruptedException {
    return ServerGroup.started(
        environment, distance, servers -> start(program, directory, servers));
  }
}
