package io.raftwood.server.redis.session;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** The kind of Redis server that a port presents, as {@code HELLO} and {@code INFO} tell it. */
public interface PortMode {
  PortMode STANDALONE = () -> "standalone";

  /** It has no data commands. */
  PortMode SENTINEL = () -> "sentinel";

  String name();

  default boolean isCluster() {
    return false;
  }

  /** The node's zone, if the port shows it. */
  default Optional<String> zone() {
    return Optional.empty();
  }

  /** The node's role, for a client that has reached it at {@code node}. */
  default Replication replication(LocalEndpoint node) {
    return Replication.LONE_MASTER;
  }

  /** A replica has a {@code master}, and a master may have {@code replicas}. */
  record Replication(Optional<InetSocketAddress> master, List<InetSocketAddress> replicas) {
    public static final Replication LONE_MASTER = new Replication(Optional.empty(), List.of());
  }
}
