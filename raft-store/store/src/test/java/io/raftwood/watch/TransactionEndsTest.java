package io.raftwood.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.cluster.NodeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a transaction ends for one filter, and whether a record has changed again. */
class TransactionEndsTest {
  private static final String GROUP = FakeNodes.GROUP;
  private static final ChangeFilter A =
      ChangeFilter.prefix(Set.of(ChangeKind.KEY), Optional.empty(), Bytes.utf8("a"));

  private final FakeNodes nodes = new FakeNodes();

  @AfterEach
  void close() {
    nodes.close();
  }

  /** Node 4 has no replica. */
  @ParameterizedTest
  @CsvSource({"1, 1", "1, 1000", "4, 1", "4, 1000"})
  void theLastChangeThatTheFilterTakesEndsATransaction(int node, int pageBytes) {
    transact("a1", "b", "a2", "a3", "b");
    nodes.put("a4", "a5");
    transact("b", "a6", "a7");

    assertThat(read(node, pageBytes)).containsExactly("a1+", "a2+", "a3", "a4", "a5", "a6+", "a7");
  }

  @Test
  void aCopyOfARingShowsNoPartOfATransaction() {
    nodes.put("a1");
    transact("a2", "a3");
    RemoteChanges others =
        new RemoteChanges(
            RingKind.RECORDS,
            nodes,
            group -> FakeNodes.map().nodes().stream().limit(3).map(NodeRecord::raft).toList());
    ChangeRing copy = new ChangeRing(() -> 1 << 20);
    List<ChangePosition> ends = new ArrayList<>();
    ChangePosition from = ChangePosition.FIRST;
    for (int pageBytes : new int[] {100, 1}) {
      ChangeRequest question = new ChangeRequest.Read(GROUP, from, ChangeFilter.ALL, pageBytes);
      ChangeReply.Page page = (ChangeReply.Page) others.ask(question, any -> true).join();
      copy.add(page.changes(), page.changes().wholeUpTo(copy.end(), page.next()));
      from = page.next();
      ends.add(copy.end());
    }

    assertThat(ends).containsExactly(new ChangePosition(1, 1), new ChangePosition(3, 1));
  }

  @ParameterizedTest
  @CsvSource({"1", "4"})
  void tellsWhetherSomethingHasChangedBetweenTwoPlaces(int node) {
    nodes.put("a", "b", "b", "a");
    NodeChanges feed = nodes.feed(node);

    assertThat(feed.hasChanged(GROUP, A, ChangePosition.behind(1), ChangePosition.behind(3)).join())
        .isFalse();
    assertThat(feed.hasChanged(GROUP, A, ChangePosition.behind(1), ChangePosition.behind(4)).join())
        .isTrue();
    assertThat(feed.hasChanged(GROUP, A, ChangePosition.behind(4), ChangePosition.behind(5)))
        .isCompletedExceptionally();
  }

  private void transact(String... keys) {
    nodes.replicas.values().forEach(replica -> replica.transact(keys));
  }

  /** The names, with a plus where more follows. */
  private List<String> read(int node, int pageBytes) {
    List<String> names = new ArrayList<>();
    try (Watcher watcher = nodes.feed(node).watch(A, () -> {})) {
      ChangeRead.Page page = new ChangeRead.Page(List.of(), ChangePosition.FIRST, false);
      while (!page.end()) {
        page = (ChangeRead.Page) watcher.read(GROUP, page.next(), pageBytes).join();
        page.changes().forEach(one -> names.add(one.name().toUtf8() + (one.more() ? "+" : "")));
      }
    }
    return names;
  }
}
