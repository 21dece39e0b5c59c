package io.raftwood.routing;

import io.raftwood.raft.RaftGroup;
import java.util.Optional;
import java.util.function.Function;

/** The replicas that run on this node. Thread-safe. */
@FunctionalInterface
public interface LocalReplicas {
  /** This node's replica of {@code group}, if it runs. */
  Optional<RaftGroup> find(String group);

  /** The leader of {@code group} as the replica here knows it, or else as {@code reported}. */
  default Optional<String> leaderOf(String group, Function<String, Optional<String>> reported) {
    return find(group).flatMap(RaftGroup::leader).or(() -> reported.apply(group));
  }
}
