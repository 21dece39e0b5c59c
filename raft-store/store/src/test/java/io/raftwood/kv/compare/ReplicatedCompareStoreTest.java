package io.raftwood.kv.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Observed;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.slot.SlotRange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ReplicatedCompareStoreTest {
  private static final RecordId KEY = RecordId.key(Bytes.utf8("k"));
  private static final KvResult NOTHING = new KvResult.Absent();

  private final Script replicas = new Script();
  private final List<String> told = new ArrayList<>();
  private final CompareStore store =
      new ReplicatedCompareStore(
          replicas,
          new DivergenceListener() {
            @Override
            public void agreed(String group, RecordId id) {
              told.add("agreed " + group);
            }

            @Override
            public void diverged(RecordId id, Comparison.Diverged found) {
              told.add("diverged " + found.group());
            }
          });

  @Test
  void asksTheFirstAtAReadIndexAndTheSecondAsItStands() {
    replicas.replies("n1", at(9, 9, found(1, 5, "a")));
    replicas.replies("n2", at(10, 10, found(1, 5, "a")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(1, 5, "a"), 10));
    assertThat(replicas.asked).containsExactly("n1 LINEARIZABLE", "n2 LOCAL");
    assertThat(told).containsExactly("agreed data-0");
  }

  @Test
  void aSecondThatIsBehindButHoldsTheSameIsNotAskedAgain() {
    replicas.replies("n1", at(9, 9, found(1, 5, "a")));
    replicas.replies("n2", at(7, 7, found(1, 5, "a")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(1, 5, "a"), 9));
    assertThat(replicas.asked).containsExactly("n1 LINEARIZABLE", "n2 LOCAL");
  }

  @Test
  void waitsForASecondThatHasNotReachedTheReadIndex() {
    replicas.replies("n1", at(9, 9, found(2, 9, "b")));
    replicas.replies("n2", at(7, 7, found(1, 5, "a")), at(9, 9, found(2, 9, "b")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(2, 9, "b"), 9));
    assertThat(replicas.asked).containsExactly("n1 LINEARIZABLE", "n2 LOCAL", "n2 LINEARIZABLE");
  }

  @Test
  void readsTheOneThatIsBehindAgain() {
    replicas.replies("n1", at(9, 9, found(2, 9, "b")), at(11, 11, found(3, 11, "c")));
    replicas.replies("n2", at(11, 11, found(3, 11, "c")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(3, 11, "c"), 11));
    assertThat(replicas.asked).containsExactly("n1 LINEARIZABLE", "n2 LOCAL", "n1 LINEARIZABLE");
    assertThat(told).containsExactly("agreed data-0");
  }

  @Test
  void answersFromTheNewerOfARecordThatIsWrittenWithoutPause() {
    replicas.replies("n1", at(9, 9, found(9, 9, "9")), at(14, 14, found(14, 14, "14")));
    replicas.replies("n2", at(12, 12, found(12, 12, "12")), at(16, 16, found(16, 16, "16")));
    replicas.replies("n1", at(18, 18, found(18, 18, "18")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(18, 18, "18"), 18));
    assertThat(told).isEmpty();
  }

  @Test
  void aDeletedRecordIsAnsweredAsAbsent() {
    replicas.replies("n1", at(9, 9, found(1, 5, "a")), at(12, 12, NOTHING));
    replicas.replies("n2", at(12, 12, NOTHING));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(NOTHING, 12));
  }

  @Test
  void aDivergenceIsToldWithBothCopies() {
    replicas.replies("n1", at(9, 9, found(1, 5, "a")));
    replicas.replies("n2", at(9, 9, found(1, 5, "b")));
    assertThat(compare())
        .isEqualTo(
            new Comparison.Diverged(
                "data-0",
                new Comparison.Copy("n1", at(9, 9, found(1, 5, "a"))),
                new Comparison.Copy("n2", at(9, 9, found(1, 5, "b")))));
    assertThat(told).containsExactly("diverged data-0");
  }

  @Test
  void anotherReplicaStandsInForOneThatDoesNotAnswer() {
    replicas.always("n2", at(9, 9, found(1, 5, "a")));
    replicas.always("n3", at(9, 9, found(1, 5, "a")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(1, 5, "a"), 9));
    assertThat(replicas.asked)
        .containsExactly("n1 LINEARIZABLE", "n2 LOCAL", "n2 LINEARIZABLE", "n3 LOCAL");
  }

  @Test
  void aReplicaThatStopsAnsweringInBetweenLeavesTheNewerCopy() {
    replicas.replies("n1", at(9, 9, found(1, 5, "a")));
    replicas.replies("n2", at(12, 12, found(2, 10, "b")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(2, 10, "b"), 12));
    assertThat(told).isEmpty();
  }

  @Test
  void triesAgainUntilTwoReplicasAnswer() {
    replicas.refusals = 4;
    replicas.always("n1", at(9, 9, found(1, 5, "a")));
    replicas.always("n2", at(9, 9, found(1, 5, "a")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(1, 5, "a"), 9));
    assertThat(replicas.asked).hasSizeGreaterThan(4);
  }

  @Test
  void oneReplicaAloneIsNotEnough() {
    replicas.always("n3", at(9, 9, found(1, 5, "a")));
    assertUnavailable("fewer than two replicas responded");
    assertThat(told).isEmpty();
  }

  @Test
  void aGroupOfOneReplicaHasNothingToDiffer() {
    replicas.hosts = List.of("n1");
    replicas.replies("n1", at(9, 9, found(1, 5, "a")));
    assertThat(compare()).isEqualTo(new Comparison.Agreed(found(1, 5, "a"), 9));
  }

  @Test
  void withoutAClusterMapThereIsNoAnswer() {
    replicas.hosts = List.of();
    assertUnavailable("does not know the cluster map");
  }

  @Test
  void longCopiesThatWaitForTheirSecondHaveABudget() {
    Observed longest = at(9, 9, new KvResult.Found(1, 5, Bytes.wrap(new byte[32 << 20])));
    replicas.always("n1", longest);
    replicas.always("n2", longest);
    CompletableFuture<Replicated<KvResult>> second = new CompletableFuture<>();
    replicas.slow.put("n2", second);
    CompletableFuture<Comparison> waiting = store.compare(KEY, options());

    CompletionException failure = catchThrowableOfType(CompletionException.class, this::compare);
    assertThat(failure.getCause()).isInstanceOf(OverloadedException.class);

    second.complete(new Replicated<>(longest, 9, false));
    assertThat(waiting).isCompleted();
    assertThat(compare()).isInstanceOf(Comparison.Agreed.class);
  }

  private void assertUnavailable(String why) {
    CompletionException failure = catchThrowableOfType(CompletionException.class, () -> compare());
    assertThat(failure.getCause())
        .isInstanceOf(GroupUnavailableException.class)
        .hasMessageContaining(why);
  }

  private Comparison compare() {
    return store.compare(KEY, options()).join();
  }

  private static RequestOptions options() {
    return new RequestOptions(
        ReadConsistency.LEASE,
        false,
        Deadline.after(Duration.ofMillis(400)),
        Optional.empty(),
        Runnable::run);
  }

  private static Observed at(long index, long revision, KvResult record) {
    return new Observed(index, revision, record);
  }

  private static KvResult found(long version, long modRevision, String value) {
    return new KvResult.Found(version, modRevision, Bytes.utf8(value));
  }

  /** One group whose replicas answer what they were told to, one after another, and then not. */
  private static final class Script implements KvGroups {
    private final Map<String, Deque<Observed>> replies = new HashMap<>();
    private final Map<String, Observed> standing = new HashMap<>();
    private final Map<String, CompletableFuture<Replicated<KvResult>>> slow = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private List<String> hosts = List.of("n1", "n2", "n3");
    private int refusals;

    void replies(String node, Observed... observed) {
      replies.computeIfAbsent(node, name -> new ArrayDeque<>()).addAll(List.of(observed));
    }

    void always(String node, Observed observed) {
      standing.put(node, observed);
    }

    @Override
    public List<Group> groups() {
      return hosts.isEmpty() ? List.of() : List.of(new Group("data-0", SlotRange.ALL, hosts));
    }

    @Override
    public List<String> nodes() {
      return hosts;
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> query(
        String group, KvQuery query, RequestOptions options) {
      throw new AssertionError("a replica is to be asked, not the group");
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> queryReplica(
        String node, String group, KvQuery query, RequestOptions options) {
      assertThat(query).isEqualTo(new KvQuery.Observe(KEY));
      asked.add(node + " " + options.consistency());
      if (slow.containsKey(node)) {
        return slow.remove(node);
      }
      Deque<Observed> next = replies.getOrDefault(node, new ArrayDeque<>());
      Optional<Observed> reply =
          Optional.ofNullable(next.poll()).or(() -> Optional.ofNullable(standing.get(node)));
      return reply
          .filter(one -> refusals-- <= 0)
          .map(one -> new Replicated<KvResult>(one, one.index(), false))
          .map(CompletableFuture::completedFuture)
          .orElseGet(
              () -> CompletableFuture.failedFuture(new GroupUnavailableException(node + ": down")));
    }
  }
}
