package io.raftwood.bench.servers;

import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** A running cluster to put load on; ends with {@link #close()}. */
public interface Peer extends AutoCloseable {
  /** The name in the report, without blanks. */
  String name();

  /** What an acknowledged write survives here, in a line. */
  String durability();

  /** Where clients connect; the connections are spread over all. */
  List<InetSocketAddress> endpoints();

  /** The leader's endpoint; all endpoints if there is no leader or it is unknown. */
  default List<InetSocketAddress> leader() throws IOException {
    return Leadership.endpoints(this);
  }

  /** Where the connections of a turn go. */
  default List<InetSocketAddress> asked(boolean toLeader) throws IOException {
    return toLeader ? leader() : endpoints();
  }

  /** Its processes, for their CPU time. */
  ServerProcesses processes();

  /** Whose API it speaks. */
  Dialect dialect();

  /** Whether the server is JIT-compiled, and so is slow at first. */
  boolean compilesItself();

  /** Whether the server supports {@code workload}. */
  boolean offers(ComparedWorkload workload);

  /** The consistency to ask for in the reads of {@code workload}; empty: none is asked for. */
  Optional<String> consistency(ComparedWorkload workload);

  @Override
  void close() throws IOException;
}
