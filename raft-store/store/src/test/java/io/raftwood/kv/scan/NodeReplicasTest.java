package io.raftwood.kv.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStats;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.slot.SlotRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** When a default read of one node's replicas waits, falls back, and fails. */
class NodeReplicasTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final List<String> asked = new ArrayList<>();
  private int leaderResponses = Integer.MAX_VALUE;
  private int refusedReadIndexes;
  private boolean down;

  @Test
  void aReplicaThatGetsNoReadIndexIsAskedAgain() {
    refusedReadIndexes = 2;
    assertThat(totals(PATIENCE).stale()).isFalse();
    assertThat(asked).filteredOn("a LEASE"::equals).hasSize(3);
    assertThat(asked).doesNotContain("a LOCAL", "b LOCAL");
  }

  @Test
  void aReplicaThatLagsBehindALeaderIsNeverRead() {
    refusedReadIndexes = Integer.MAX_VALUE;
    assertThatThrownBy(() -> totals(Duration.ofMillis(300)))
        .hasCauseInstanceOf(GroupUnavailableException.class);
    assertThat(asked).doesNotContain("a LOCAL", "b LOCAL");
  }

  @Test
  void withoutLeadersReplicasAreReadAsTheyStandAndTheGroupsAreAwaitedTogether() {
    leaderResponses = 0;
    assertThat(totals(PATIENCE).stale()).isTrue();
    assertThat(asked).containsExactly("a", "b", "a LOCAL", "b LOCAL");
  }

  @Test
  void aLeaderThatIsLostMeanwhileIsNotAwaited() {
    leaderResponses = 1;
    refusedReadIndexes = Integer.MAX_VALUE;
    assertThat(totals(PATIENCE).stale()).isTrue();
  }

  @Test
  void aNodeThatIsDownIsNotAwaited() {
    down = true;
    assertThatThrownBy(() -> totals(PATIENCE)).hasCauseInstanceOf(GroupUnavailableException.class);
    assertThat(asked).containsExactly("a", "a LEASE");
  }

  private Replicated<KvResult> totals(Duration time) {
    RequestOptions options =
        new RequestOptions(
            ReadConsistency.LEASE, true, Deadline.after(time), Optional.empty(), Runnable::run);
    return PeerStats.totals(new TwoGroups(), "n1", options).join();
  }

  private final class TwoGroups implements KvGroups {
    private static final KvResult NOTHING = new KvResult.Totals(KvStats.ZERO, KvStats.ZERO);

    @Override
    public List<Group> groups() {
      return List.of(
          new Group("a", new SlotRange(0, 512), nodes()),
          new Group("b", new SlotRange(512, 1024), nodes()));
    }

    @Override
    public List<String> nodes() {
      return List.of("n1");
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> query(
        String group, KvQuery query, RequestOptions options) {
      asked.add(group);
      leaderResponses--;
      return CompletableFuture.completedFuture(new Replicated<>(NOTHING, 1, leaderResponses < 0));
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> queryReplica(
        String node, String group, KvQuery query, RequestOptions options) {
      if (query instanceof KvQuery.CountAll) {
        asked.add(group + " " + options.consistency());
      }
      boolean waits = options.consistency() != ReadConsistency.LOCAL;
      refusedReadIndexes -= waits ? 1 : 0;
      return down || (waits && refusedReadIndexes >= 0)
          ? CompletableFuture.failedFuture(new GroupUnavailableException(group))
          : CompletableFuture.completedFuture(new Replicated<>(NOTHING, 1, false));
    }
  }
}
