package io.raftwood.redis.eviction;

import io.raftwood.kv.machine.KeyLimitMachine;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.raft.ReadConsistency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Copies the limits into the groups that a node leads, where apply needs them. Not thread-safe. */
final class LimitCopies {
  private final EvictionHost host;
  private final Map<String, CompletableFuture<?>> inFlight = new HashMap<>();

  LimitCopies(EvictionHost host) {
    this.host = host;
  }

  /** Returns whether a group's copy is outdated, so that another round has to look at it. */
  boolean update(List<DatabaseLimit> limits, List<EvictionHost.Group> groups) {
    inFlight.values().removeIf(CompletableFuture::isDone);
    boolean outdated = false;
    for (EvictionHost.Group group : groups) {
      EvictionHost.Replica replica = group.replica().orElse(null);
      // A follower stays awake too: it may become the leader before the copy is made.
      if (replica != null && KeyLimitMachine.isOutdated(replica.rows(), limits)) {
        outdated = true;
        if (replica.leads()) {
          inFlight.computeIfAbsent(group.name(), name -> propose(replica));
        }
      }
    }
    return outdated;
  }

  /** It is this node's replica of the meta group that may be behind. */
  private CompletableFuture<?> propose(EvictionHost.Replica replica) {
    return host.limits(ReadConsistency.LINEARIZABLE)
        .thenCompose(limits ->
            replica
                .log()
                .apply(KeyLimitMachine.command(limits).routedBy(replica.ownership().epoch())));
  }
}
