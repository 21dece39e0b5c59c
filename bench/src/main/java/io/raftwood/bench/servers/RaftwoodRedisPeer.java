package io.raftwood.bench.servers;

import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * Nodes of Raftwood as clients of Redis meet them.
 *
 * @param nodes ended with this
 * @param endpoints their ports for Redis, in the order of the nodes
 */
public record RaftwoodRedisPeer(RaftwoodPeer nodes, List<InetSocketAddress> endpoints)
    implements Peer {
  @Override
  public String name() {
    return nodes.name();
  }

  @Override
  public String durability() {
    return nodes.durability() + "; the port for Redis";
  }

  @Override
  public List<InetSocketAddress> leader() throws IOException {
    return nodes.leader().stream().map(nodes.endpoints()::indexOf).map(endpoints::get).toList();
  }

  @Override
  public ServerProcesses processes() {
    return nodes.processes();
  }

  @Override
  public Dialect dialect() {
    return Dialect.REDIS_NO_WAIT;
  }

  @Override
  public boolean compilesItself() {
    return true;
  }

  @Override
  public boolean offers(ComparedWorkload workload) {
    return ComparedWorkload.OF_REDIS.contains(workload);
  }

  @Override
  public Optional<String> consistency(ComparedWorkload workload) {
    return Optional.empty();
  }

  @Override
  public void close() throws IOException {
    nodes.close();
  }
}
