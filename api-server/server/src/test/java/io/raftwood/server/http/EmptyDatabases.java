package io.raftwood.server.http;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.GrowthAdmin;
import io.raftwood.admin.LimitAdmin;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.size.ClusterHoldings;
import io.raftwood.kv.size.SizeListing;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Databases without keys and limits, of which only the listing works. */
record EmptyDatabases(ClusterAdmin admin) implements GrowthAdmin, LimitAdmin {
  @Override
  public CompletableFuture<Census> census() {
    ClusterMap map = admin.clusterMap().orElseThrow(EmptyDatabases::unavailable);
    return CompletableFuture.completedFuture(new Census(map, List.of(), List.of()));
  }

  @Override
  public Census refine(Census census) {
    return census;
  }

  @Override
  public CompletableFuture<Optional<ClusterHoldings.Totals>> holdings() {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public CompletableFuture<Optional<SizeListing.Page>> sizes(
      SizeListing listing, RequestOptions options) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public CompletableFuture<List<DatabaseLimit>> all() {
    return CompletableFuture.completedFuture(
        Collections.nCopies(KvLimits.DATABASES, DatabaseLimit.NONE));
  }

  @Override
  public GrowthAdmin endingHistory() {
    return this;
  }

  @Override
  public CompletableFuture<Void> demandHistory(List<GroupPreference> moves) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<Survey> look() {
    throw unavailable();
  }

  @Override
  public CompletableFuture<Plan> plan(OptionalInt groups, boolean force, Deadline deadline) {
    throw unavailable();
  }

  @Override
  public CompletableFuture<Plan> grow(OptionalInt groups, boolean force, Deadline deadline) {
    throw unavailable();
  }

  @Override
  public CompletableFuture<Survey> apply(
      Function<ClusterMap, List<GrowthGoal.Target>> ranges, Deadline deadline) {
    throw unavailable();
  }

  @Override
  public CompletableFuture<Survey> split(String group, int cut, boolean force, Deadline deadline) {
    throw unavailable();
  }

  @Override
  public CompletableFuture<Survey> clearGuard(OptionalInt database) {
    throw unavailable();
  }

  @Override
  public CompletableFuture<Survey> cancel(Deadline deadline) {
    throw unavailable();
  }

  @Override
  public CompletableFuture<Void> set(
      int database, DatabaseLimit limit, boolean force, Deadline deadline) {
    throw unavailable();
  }

  private static GroupUnavailableException unavailable() {
    return new GroupUnavailableException("nodes on paper answer no survey");
  }
}
