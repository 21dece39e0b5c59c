package io.raftwood.membership.growth;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.DatabaseUsage;
import io.raftwood.kv.machine.DatabaseSize;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Asks all data groups what they have of each database. Thread-safe; nothing blocks.
 *
 * @param executor for long reads
 */
public record CensusTaker(ClusterDirectory directory, GroupClient client, Executor executor) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The executor's queue has no room for all groups of a large cluster. */
  private static final int AT_ONCE = 16;

  /** A group that does not reply in time is listed as unavailable. */
  public CompletableFuture<Census> take() {
    ClusterMap map = directory.routingMap().orElseThrow(ClusterDirectory::noMember);
    int epoch = map.sharding().slotEpoch();
    List<CompletableFuture<Replicated<Bytes>>> replies = new ArrayList<>();
    for (GroupRecord group : map.dataGroups()) {
      CompletableFuture<?> turn =
          replies.size() < AT_ONCE
              ? CompletableFuture.completedFuture(null)
              : replies.get(replies.size() - AT_ONCE);
      replies.add(
          turn.handle((done, failure) -> group)
              .thenComposeAsync(next -> ask(next, epoch), executor));
    }
    return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> failure != null && directory.slotEpoch() > epoch)
        .thenCompose(
            moved -> moved ? take() : CompletableFuture.completedFuture(census(map, replies)));
  }

  private CompletableFuture<Replicated<Bytes>> ask(GroupRecord group, int epoch) {
    RequestOptions options = RequestOptions.linearizable(Deadline.after(TIMEOUT), executor);
    return client.read(group.firstSlot(), DatabaseSize.QUERY, options.plannedAt(epoch));
  }

  private static Census census(ClusterMap map, List<CompletableFuture<Replicated<Bytes>>> replies) {
    List<DatabaseUsage> usages = new ArrayList<>();
    List<String> unavailable = new ArrayList<>();
    for (int i = 0; i < replies.size(); i++) {
      String group = map.dataGroups().get(i).name();
      CompletableFuture<Replicated<Bytes>> reply = replies.get(i);
      if (reply.isCompletedExceptionally()) {
        unavailable.add(group);
        continue;
      }
      for (DatabaseSize size : DatabaseSize.RESULT.decode(reply.join().value())) {
        usages.add(new DatabaseUsage(size.database(), group, size.keys(), size.bytes()));
      }
    }
    return new Census(map, usages, unavailable);
  }
}
