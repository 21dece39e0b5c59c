package io.raftwood.membership.growth;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.kv.machine.RuleCheck;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.RequestOptions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Searches the databases that are not pinned for a hash tag that a split would ignore.
 *
 * @param executor for long reads
 */
record TagSearch(GroupClient client, Executor executor, ClusterMap map, Deadline deadline) {
  private static final String UNFINISHED = "not all names could be searched for tags";

  /** Empty if hash tags are on, or no name has one. Never fails. */
  CompletableFuture<Optional<String>> warning() {
    if (map.sharding().rule().hashTags()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return search(0, Bytes.EMPTY)
        .exceptionally(failure -> Optional.of(UNFINISHED))
        .thenApply(found -> found.map(TagSearch::text));
  }

  private static String text(String finding) {
    return "hash tags are off, and "
        + finding
        + ": a split separates names with the same tag, unless 'raftwood admin hash-tags on'"
        + " comes first";
  }

  private CompletableFuture<Optional<String>> search(int group, Bytes from) {
    if (group == map.dataGroups().size()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    if (deadline.passed()) {
      return CompletableFuture.completedFuture(Optional.of(UNFINISHED));
    }
    return client
        .read(
            map.dataGroups().get(group).firstSlot(),
            RuleCheck.forTags(map.sharding().rule(), from).toQuery(),
            RequestOptions.linearizable(deadline, executor))
        .thenApply(reply -> RuleCheck.Page.LAYOUT.decode(reply.value()))
        .thenComposeAsync(
            page ->
                page.obstacle().isEmpty()
                    ? search(page.next().isEmpty() ? group + 1 : group, page.next())
                    : CompletableFuture.completedFuture(Optional.of(page.obstacle())),
            executor);
  }
}
