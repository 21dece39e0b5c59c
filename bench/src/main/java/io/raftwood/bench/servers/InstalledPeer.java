package io.raftwood.bench.servers;

import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.wire.Dialect;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A peer whose servers are children of this program.
 *
 * @param consistencies for each workload that is offered what its reads ask for
 * @param servers ended with this; two peers may share them
 */
record InstalledPeer(
    String name,
    String durability,
    List<InetSocketAddress> endpoints,
    Dialect dialect,
    Map<ComparedWorkload, Optional<String>> consistencies,
    ServerGroup servers)
    implements Peer {
  @Override
  public ServerProcesses processes() {
    return servers.processes();
  }

  @Override
  public boolean compilesItself() {
    return dialect == Dialect.ZOOKEEPER || dialect == Dialect.HUSTDB;
  }

  @Override
  public boolean offers(ComparedWorkload workload) {
    return consistencies.containsKey(workload);
  }

  @Override
  public Optional<String> consistency(ComparedWorkload workload) {
    return consistencies.get(workload);
  }

  @Override
  public void close() {
    servers.close();
  }
}
