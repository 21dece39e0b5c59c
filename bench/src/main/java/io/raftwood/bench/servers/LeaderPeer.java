package io.raftwood.bench.servers;

import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * The servers of another peer, of which only the leader is asked.
 *
 * @param nodes ended by whoever started them
 */
public record LeaderPeer(Peer nodes) implements Peer {
  @Override
  public String name() {
    return nodes.name() + "-leader";
  }

  @Override
  public String durability() {
    return "the nodes of " + nodes.name() + ", all connections to their leader";
  }

  @Override
  public List<InetSocketAddress> endpoints() {
    return nodes.endpoints();
  }

  @Override
  public List<InetSocketAddress> asked(boolean toLeader) throws IOException {
    return nodes.leader();
  }

  @Override
  public ServerProcesses processes() {
    return nodes.processes();
  }

  @Override
  public Dialect dialect() {
    return nodes.dialect();
  }

  @Override
  public boolean compilesItself() {
    return nodes.compilesItself();
  }

  @Override
  public boolean offers(ComparedWorkload workload) {
    return nodes.offers(workload);
  }

  @Override
  public Optional<String> consistency(ComparedWorkload workload) {
    return nodes.consistency(workload);
  }

  @Override
  public void close() {}
}
