package io.raftwood.membership.level;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.level.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Whether a node whose data directory is below {@link FeatureLevel#OLDEST_SERVED} may start its
 * replicas. Each raises its group as soon as it leads, which ends every node of an earlier release.
 * So none may start while such nodes run, or could be serving out of this node's reach.
 */
public final class FloorCheck {
  private static final String WAYS_OUT =
      """
      this node's data is below feature level %d, and an earlier release runs on %s. Either \
      return this node to its former release, upgrade the cluster to %s, and run 'raftwood admin \
      level raise' first; or take a backup, stop all nodes, and start them with this release. \
      See docs/operations/upgrades.md\
      """;

  private final MemberLevels members;

  public FloorCheck(MemberLevels members) {
    this.members = members;
  }

  /** Asks the members of {@code map}, and completes with the reason to wait if there is one. */
  public CompletableFuture<Optional<String>> obstacle(ClusterMap map) {
    return members.ask(map, FeatureLevel.FIRST).thenApply(done -> judge(map));
  }

  private Optional<String> judge(ClusterMap map) {
    List<String> old = members.belowFloor(map);
    if (!old.isEmpty()) {
      return Optional.of(
          WAYS_OUT.formatted(
              FeatureLevel.OLDEST_SERVED, String.join(", ", old), FeatureLevel.PREVIOUS_RELEASE));
    }
    List<String> voters = map.group(ClusterMap.META_GROUP).orElseThrow().voters();
    List<String> silent = voters.stream().filter(node -> !members.answers(node)).toList();
    return 2 * silent.size() > voters.size()
        ? Optional.of(
            "this node's data is below feature level %d: waiting for %s to start with this release"
                .formatted(FeatureLevel.OLDEST_SERVED, String.join(", ", silent)))
        : Optional.empty();
  }
}
