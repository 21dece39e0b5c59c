package io.raftwood.membership.level;

import io.raftwood.admin.LevelAdmin;
import io.raftwood.admin.LevelReport;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Implements {@link LevelAdmin} by querying the members; runs on any node. */
public final class LevelControl implements LevelAdmin {
  private final Supplier<Optional<ClusterMap>> map;
  private final MemberLevels members;
  private final IntSupplier level;
  private final Supplier<Optional<String>> obstacle;

  /**
   * Asks the members of {@code map}.
   *
   * @param level of the cluster, as this node knows it
   * @param obstacle see {@link #obstacle}
   */
  public LevelControl(
      Supplier<Optional<ClusterMap>> map,
      MemberLevels members,
      IntSupplier level,
      Supplier<Optional<String>> obstacle) {
    this.map = map;
    this.members = members;
    this.level = level;
    this.obstacle = obstacle;
  }

  @Override
  public int level() {
    return level.getAsInt();
  }

  @Override
  public int newest() {
    return FeatureLevel.NEWEST;
  }

  @Override
  public Optional<String> obstacle() {
    return obstacle.get();
  }

  @Override
  public CompletableFuture<LevelReport> look() {
    return ask(FeatureLevel.FIRST);
  }

  /** The meta group's leader then finds that all have noted the level. */
  @Override
  public CompletableFuture<LevelReport> raise() {
    return look()
        .thenCompose(found ->
            found.ready() && found.level() < FeatureLevel.NEWEST
                ? ask(FeatureLevel.NEWEST)
                : CompletableFuture.completedFuture(found));
  }

  private CompletableFuture<LevelReport> ask(int note) {
    Optional<ClusterMap> known = map.get();
    return known.isEmpty()
        ? CompletableFuture.failedFuture(
            new GroupUnavailableException("the node is not a member of a cluster yet"))
        : members.ask(known.get(), note).thenApply(done -> report(known.get()));
  }

  private LevelReport report(ClusterMap known) {
    int now = level.getAsInt();
    return new LevelReport(
        now, FeatureLevel.NEWEST, members.report(known, FeatureLevel.NEWEST, now));
  }
}
