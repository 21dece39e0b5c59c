package io.raftwood.server.redis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.slot.SlotRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two groups have the voters n1 to n5, and n6 has no vote. */
@Timeout(60)
class VotersTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5", "n6");
  private static final long INDEX = 7;

  private final Map<String, CompletableFuture<Long>> late = new HashMap<>();
  private final Set<String> alive = ConcurrentHashMap.newKeySet();
  private final AtomicLong synced = new AtomicLong();
  private final Voters voters =
      new Voters(new Groups(), group -> NODES.subList(0, 5), (node, group) -> synced.get());

  VotersTest() {
    alive.addAll(NODES);
  }

  @Test
  void itWaitsForAsManyVotersOfEachGroupAsAreWanted() {
    CompletableFuture<Long> slow = hold("n5 b");
    assertThat(confirm(3, false)).isCompletedWithValue(3);
    CompletableFuture<Integer> all = confirm(5, false);
    assertThat(all).isNotDone();
    slow.complete(INDEX);
    assertThat(all.join()).isEqualTo(4);
  }

  @Test
  void itCountsTheOthersWhenAVoterDiesOrFails() {
    var unused = hold("n5 a");
    CompletableFuture<Integer> all = confirm(4, false);
    alive.remove("n5");
    assertThat(all.join()).isEqualTo(3);
    assertThat(confirm(4, false)).isCompletedWithValue(3);
    hold("n4 a").completeExceptionally(new GroupUnavailableException("no replica"));
    assertThat(confirm(4, false)).isCompletedWithValue(2);
  }

  @Test
  void theDeadlineEndsIt() {
    var unused = hold("n2 a");
    assertThat(confirm(4, false, Duration.ofMillis(10)).join()).isEqualTo(3);
  }

  @Test
  void aSyncedCopyNeedsTheNodesReport() {
    CompletableFuture<Integer> all = confirm(4, true);
    assertThat(all).isNotDone();
    synced.set(INDEX);
    assertThat(all.join()).isEqualTo(4);
  }

  private CompletableFuture<Long> hold(String replica) {
    return late.computeIfAbsent(replica, any -> new CompletableFuture<>());
  }

  private CompletableFuture<Integer> confirm(int wanted, boolean onDisk) {
    return confirm(wanted, onDisk, Duration.ofHours(1));
  }

  private CompletableFuture<Integer> confirm(int wanted, boolean onDisk, Duration timeout) {
    RequestOptions options = RequestOptions.linearizable(Deadline.after(timeout), Runnable::run);
    return voters.confirm(wanted, onDisk, () -> Set.copyOf(alive), options);
  }

  private final class Groups implements KvGroups {
    @Override
    public List<Group> groups() {
      return List.of(
          new Group("a", new SlotRange(0, 512), NODES),
          new Group("b", new SlotRange(512, 1024), NODES));
    }

    @Override
    public List<String> nodes() {
      return NODES;
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> query(
        String group, KvQuery query, RequestOptions options) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> queryReplica(
        String node, String group, KvQuery query, RequestOptions options) {
      return late.getOrDefault(node + " " + group, CompletableFuture.completedFuture(INDEX))
          .thenApply(index -> new Replicated<>(new KvResult.Absent(), index, false));
    }
  }
}
