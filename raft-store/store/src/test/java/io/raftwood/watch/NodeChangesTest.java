package io.raftwood.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.fixtures.Await;
import io.raftwood.raft.Query;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who watches at one node, whatever that and the others have. */
class NodeChangesTest {
  private static final String GROUP = FakeNodes.GROUP;
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final FakeNodes nodes = new FakeNodes();
  private final AtomicInteger wakes = new AtomicInteger();

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void isWokenByWhatItWantsAndByNothingElse() {
    NodeChanges feed = nodes.feed(1);
    Reader reader = new Reader(feed, prefix("user:"), ChangePosition.behind(0));
    AtomicInteger others = new AtomicInteger();
    Reader other =
        new Reader(feed, exact("zone"), ChangePosition.behind(0), others::incrementAndGet);
    assertThat(reader.names()).isEmpty();
    assertThat(other.names()).isEmpty();
    int before = wakes.get();
    nodes.put("user:1", "zones", "zon", "use");
    awaitWake(before);
    assertThat(reader.names()).containsExactly("user:1");
    int quiet = others.get();
    nodes.put("zone");
    Await.until(LIMIT, () -> "no wake", () -> others.get() > quiet);
    assertThat(other.names()).containsExactly("zone");
    assertThat(wakes).hasValue(before + 1);
  }

  @Test
  void whoCannotBeWokenAndANodeThatStopsDisturbNobody() {
    NodeChanges feed = nodes.feed(1);
    Runnable broken =
        () -> {
          throw new IllegalStateException("its thread has ended");
        };
    Reader reader = new Reader(feed, ChangeFilter.ALL, ChangePosition.behind(0), broken);
    Reader other = new Reader(feed, ChangeFilter.ALL, ChangePosition.behind(0));
    assertThat(reader.names()).isEmpty();
    assertThat(other.names()).isEmpty();
    int before = wakes.get();
    nodes.put("a");
    awaitWake(before);
    assertThat(other.names()).containsExactly("a");
    feed.close();
    nodes.put("b");
    assertThat(other.names()).containsExactly("b");
  }

  @Test
  void passesOverWhatOthersChange() {
    Reader reader = new Reader(nodes.feed(1), exact("mine"), ChangePosition.behind(0));
    // Far more than the ring keeps.
    for (int round = 0; round < 20; round++) {
      nodes.put(names(300));
      ChangePosition end = nodes.replicas.get(1).changes().end();
      Await.until(LIMIT, () -> "stuck at " + reader.place, () -> reader.reaches(end));
    }
    nodes.put("mine");
    assertThat(reader.names()).containsExactly("mine");
  }

  @Test
  void goesOnAtAnotherNodeAndWaitsWhereThatIsBehind() {
    nodes.put("a", "b");
    nodes.replicas.get(1).put("c", "d");
    Reader reader = new Reader(nodes.feed(1), ChangeFilter.ALL, ChangePosition.behind(0));
    assertThat(reader.names()).containsExactly("a", "b", "c", "d");
    Reader moved = new Reader(nodes.feed(2), ChangeFilter.ALL, reader.place);
    assertThat(moved.names()).isEmpty();
    int before = wakes.get();
    nodes.replicas.get(2).put("c", "d", "e");
    awaitWake(before);
    assertThat(moved.names()).containsExactly("e");
  }

  @Test
  void aReplicaThatIsFarBehindKeepsNobodyWaiting() {
    String[] many = names(10_001);
    nodes.replicas.get(2).put(many);
    nodes.replicas.get(3).put(many);
    Reader reader = new Reader(nodes.feed(1), ChangeFilter.ALL, ChangePosition.behind(many.length));
    assertThat(reader.names()).isEmpty();
    nodes.replicas.get(2).put("new");
    assertThat(reader.names()).containsExactly("new");
  }

  @Test
  void whatAReplicaHasMissedComesFromAnother() {
    NodeChanges feed = nodes.feed(1);
    Reader reader = new Reader(feed, prefix("k"), ChangePosition.behind(0));
    assertThat(reader.names()).isEmpty();
    int before = wakes.get();
    nodes.replicas.get(2).put("k1", "other", "k2");
    nodes.replicas.get(1).install(3);
    awaitWake(before);
    nodes.down.add(3);
    assertThat(reader.names()).containsExactly("k1", "k2");
    nodes.replicas.get(1).put("k3");
    assertThat(reader.names()).containsExactly("k3");
  }

  @Test
  void aReplicaThatBeginsAnewGetsWhatOthersStillHave() {
    nodes.put(names(100));
    FakeNodes.FakeReplica replica = nodes.replicas.get(1);
    replica.install(100);
    replica.put("new");
    NodeChanges feed = nodes.feed(1);
    Await.until(
        LIMIT,
        () -> "from " + replica.changes().begin(),
        () -> replica.changes().walk(ChangePosition.behind(0)).isPresent());
    nodes.down.addAll(List.of(2, 3));
    Reader reader = new Reader(feed, ChangeFilter.ALL, ChangePosition.behind(0));
    assertThat(reader.names()).hasSize(101).startsWith("name0").endsWith("name99", "new");
    assertThat(feed.fetched()).isZero();
  }

  @Test
  void saysThatChangesAreGoneOnlyIfNobodyHasThem() {
    nodes.put(names(2000));
    Reader reader = new Reader(nodes.feed(1), ChangeFilter.ALL, ChangePosition.behind(5));
    assertThat(reader.read()).isEqualTo(new ChangeRead.Gone(ChangeRead.Reason.TOO_OLD));
    nodes.down.addAll(List.of(2, 3));
    assertThatThrownBy(reader::read)
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(GroupUnavailableException.class);
    reader.group = "cache-0-e1";
    assertThatThrownBy(reader::read).hasCauseInstanceOf(GroupUnavailableException.class);
    reader.group = "data-9";
    assertThat(reader.read()).isEqualTo(new ChangeRead.Gone(ChangeRead.Reason.OTHER_EPOCH));
  }

  @Test
  void aNodeWithoutAReplicaShowsThemToo() {
    nodes.put("a", "b");
    NodeChanges feed = nodes.feed(4);
    assertThat(feed.end(GROUP).join()).isEqualTo(ChangePosition.behind(2));
    Reader reader = new Reader(feed, prefix("k"), ChangePosition.behind(0));
    assertThat(reader.names()).isEmpty();
    nodes.down.add(1);
    List<String> seen = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      int before = wakes.get();
      nodes.put("x" + i, "k" + i);
      awaitWake(before);
      seen.addAll(reader.names());
    }
    Await.until(LIMIT, seen::toString, () -> seen.addAll(reader.names()) || seen.size() == 5);
    assertThat(seen).containsExactly("k0", "k1", "k2", "k3", "k4");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void databasesStayApartInOwnFetchedAndMirroredChanges(int node) {
    NodeChanges feed = nodes.feed(node);
    nodes.put("a");
    nodes.replicas.values().forEach(replica -> replica.putIn(15, "b"));
    Reader usual = new Reader(feed, prefix(""), ChangePosition.behind(0), () -> {});
    Reader last = new Reader(feed, prefix("").in(15), ChangePosition.behind(0));
    assertThat(usual.names()).containsExactly("a");
    assertThat(last.names()).containsExactly("b");
    Await.until(LIMIT, () -> "no ring", () -> feed.ring(GROUP).isPresent());
    assertThat(last.names()).isEmpty();
    int before = wakes.get();

    nodes.replicas.values().forEach(replica -> replica.putIn(3, "c"));
    nodes.replicas.values().forEach(replica -> replica.putIn(15, "d"));

    awaitWake(before);
    List<String> seen = new ArrayList<>();
    Await.until(LIMIT, seen::toString, () -> seen.addAll(last.names()));
    assertThat(seen).containsExactly("d");
    assertThat(usual.names()).isEmpty();
  }

  @Test
  void aQuerySaysBehindWhichChangesItWasAnswered() {
    nodes.put("a", "b");
    Query query = new Query(1, Bytes.utf8("what"));
    ChangeFeed.Placed placed = new ChangeFeed.Placed(query.payload(), ChangePosition.behind(2), 0);
    assertThat(nodes.feed(1).query(GROUP, query).join()).isEqualTo(placed);
    assertThat(nodes.feed(4).query(GROUP, query).join()).isEqualTo(placed);
  }

  @Test
  void knowsWhichGroupsCanHaveWhatIsWanted() {
    NodeChanges feed = nodes.feed(1);
    assertThat(feed.groups(ChangeFilter.ALL)).containsExactly(GROUP);
    assertThat(feed.groups(exact("a"))).containsExactly(GROUP);
    assertThat(
            feed.groups(
                ChangeFilter.prefix(EnumSet.of(ChangeKind.CACHE), Optional.empty(), Bytes.EMPTY)))
        .isEmpty();
  }

  private static String[] names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "name" + i).toArray(String[]::new);
  }

  private static ChangeFilter prefix(String prefix) {
    return ChangeFilter.prefix(EnumSet.of(ChangeKind.KEY), Optional.empty(), Bytes.utf8(prefix));
  }

  private static ChangeFilter exact(String name) {
    return ChangeFilter.exact(EnumSet.of(ChangeKind.KEY), Optional.empty(), Bytes.utf8(name));
  }

  private void awaitWake(int before) {
    Await.until(LIMIT, () -> "no wake", () -> wakes.get() > before);
  }

  /** One who watches and keeps his place. */
  private final class Reader {
    private final Watcher watcher;
    private String group = GROUP;
    private ChangePosition place;

    Reader(ChangeFeed feed, ChangeFilter filter, ChangePosition from) {
      this(feed, filter, from, wakes::incrementAndGet);
    }

    Reader(ChangeFeed feed, ChangeFilter filter, ChangePosition from, Runnable wake) {
      place = from;
      watcher = feed.watch(filter, wake);
    }

    ChangeRead read() {
      return watcher.read(group, place, 1000).join();
    }

    /** All that is there now. */
    List<String> names() {
      List<String> names = new ArrayList<>();
      ChangeRead.Page page;
      do {
        page = (ChangeRead.Page) read();
        page.changes().stream().map(Change::name).map(Bytes::toUtf8).forEach(names::add);
        place = page.next();
      } while (!page.end());
      return names;
    }

    boolean reaches(ChangePosition end) {
      names();
      return place.equals(end);
    }
  }
}
