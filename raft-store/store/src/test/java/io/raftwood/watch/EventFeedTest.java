package io.raftwood.watch;

import static io.raftwood.watch.FakeNodes.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.Event;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.change.Message;
import io.raftwood.change.SharedBudget;
import io.raftwood.fixtures.Await;
import io.raftwood.raft.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events at nodes with a replica (1 to 3) and without (4). */
class EventFeedTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Set<ChangeKind> BOTH = Set.of(ChangeKind.OBJECT, ChangeKind.MESSAGE);
  private static final Set<ChangeKind> MESSAGES = Set.of(ChangeKind.MESSAGE);

  private final FakeNodes nodes = new FakeNodes();
  private final Heard heard = new Heard();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void eachEventComesOnceAndInOrder(int node) {
    nodes.put("before");
    nodes.events(node).follow(BOTH, heard).begun().join();
    String[] texts = IntStream.range(0, 500).mapToObj(Integer::toString).toArray(String[]::new);
    for (int i = 0; i < texts.length; i += 2) {
      nodes.put(texts[i]);
      publish(texts[i + 1]);
    }
    heard.is(texts);
  }

  @Test
  void itBeginsAtAPositionAndKeepsToItsKinds() {
    publish("early");
    publish("wanted");
    nodes.put("key");
    publish("last");
    nodes.events(1).follow(MESSAGES, Map.of(GROUP, ChangePosition.behind(1)), heard);
    heard.is("wanted", "last");
  }

  @Test
  void whatASnapshotHasSkippedComesFromAnotherNode() {
    nodes.events(1).follow(MESSAGES, heard).begun().join();
    nodes.down.add(2);
    List.of(2, 3).forEach(node -> nodes.replicas.get(node).publish("skipped"));
    nodes.replicas.get(1).install(1);
    publish("next");
    heard.is("skipped", "next");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aGapIsToldAndTheFeedGoesOn(int node) {
    nodes.events(node).follow(MESSAGES, heard).begun().join();
    nodes.replicas.values().forEach(replica -> replica.install(5));
    heard.is("lost");
    publish("next");
    heard.is("lost", "next");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void droppedEventsOfKeysAreNoGapAmongMessages(int node) {
    publish("read");
    overrun();
    publish("next");
    nodes.events(node).follow(MESSAGES, Map.of(GROUP, new ChangePosition(1, 1)), heard);
    heard.is("next");
    Heard ofKeys = new Heard();
    nodes.events(node).follow(BOTH, Map.of(GROUP, new ChangePosition(1, 1)), ofKeys);
    ofKeys.is("lost");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aMessageThatIsDroppedWithThemIsAGap(int node) {
    publish("unread");
    overrun();
    nodes.events(node).follow(MESSAGES, Map.of(GROUP, new ChangePosition(1, 0)), heard);
    heard.is("lost");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aBurstBeyondTheRoomWaitsForABusyReader(int node) {
    try (FakeNodes small = new FakeNodes(() -> new SharedBudget(() -> 1 << 20).newRing())) {
      small.events(node).follow(BOTH, heard).begun().join();
      small.replicas.values().forEach(replica -> replica.publish("pause"));
      heard.is("pause");
      String message = "m".repeat(600 << 10);
      String[] keys = IntStream.range(0, 20_000).mapToObj(Integer::toString).toArray(String[]::new);
      for (FakeNodes.FakeReplica replica : small.replicas.values()) {
        replica.publish(message);
        replica.publish(message);
        replica.transact(keys);
      }
      heard.resumed.complete(null);
      heard.is(
          Stream.concat(Stream.of("pause", message, message), Stream.of(keys))
              .toArray(String[]::new));
    }
  }

  @Test
  void aListenerMayGoOnWithWhatAGapAmongEventsOfKeysHasLeft() {
    overrun();
    publish("next");
    heard.goesOn = true;
    nodes.events(1).follow(BOTH, Map.of(GROUP, ChangePosition.behind(0)), heard);
    Await.until(PATIENCE, heard.texts::toString, () -> heard.texts.contains("next"));
    publish("last");
    Await.until(PATIENCE, heard.texts::toString, () -> heard.texts.contains("last"));
    assertThat(heard.texts)
        .startsWith("[SET]")
        .endsWith("2999", "next", "last")
        .doesNotHaveDuplicates();
  }

  /** One commit with more events than a ring holds. */
  private void overrun() {
    nodes.put(IntStream.range(0, 3000).mapToObj(Integer::toString).toArray(String[]::new));
  }

  @Test
  void aListenerThatThrowsIsToldOfAGap() {
    nodes.events(1).follow(MESSAGES, heard).begun().join();
    publish("throw");
    heard.is("lost");
  }

  @Test
  void aNodeWithoutAReplicaWaitsForOneAndTurnsToTheNext() {
    nodes.down.addAll(Set.of(1, 2, 3));
    EventFeed.Following following = nodes.events(4).follow(MESSAGES, heard);
    assertThat(following.begun()).isNotDone();
    nodes.down.clear();
    following.begun().join();
    publish("all");
    heard.is("all");
    // The first node answers, but is cut off from its leader.
    List.of(2, 3).forEach(node -> nodes.replicas.get(node).publish("majority"));
    heard.is("all", "majority");
  }

  @Test
  void otherNodesLearnThatEventsOfKeysAreAwaited() {
    assertThat(nodes.replicas.get(3).events.isAwaited()).isFalse();
    nodes.events(1).follow(BOTH, heard);
    Await.until(PATIENCE, () -> "awaited", nodes.replicas.get(3).events::isAwaited);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aReplayHasTheEventsOfKeysBetweenTwoMoments(int node) {
    nodes.put("before", "first");
    publish("message");
    nodes.put("last", "after");
    EventFeed feed = nodes.events(node);
    assertThat(replay(feed, 1, 4)).containsExactly("first", "last");
    assertThat(replay(feed, 5, 5)).isEmpty();
    List.of(2, 3).forEach(other -> nodes.replicas.get(other).put("majority"));
    assertThat(replay(feed, 4, 6)).containsExactly("after", "majority");
    nodes.replicas.get(1).install(6);
    assertThat(replay(feed, 4, 6)).containsExactly("after", "majority");
    overrun();
    assertThat(replay(feed, 4, 3006)).containsExactly("lost");
    assertThat(replay(feed, 2406, 3006)).hasSize(600);
  }

  private static List<String> replay(EventFeed feed, long from, long to) {
    List<String> keys = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> complete =
        feed.replay(
            new EventFeed.Moment(GROUP, from),
            new EventFeed.Moment(GROUP, to),
            ChangeFilter.of(Set.of(ChangeKind.OBJECT)),
            event -> keys.add(event.key().toUtf8()),
            Deadline.after(PATIENCE));
    return complete.join() ? keys : List.of("lost");
  }

  private void publish(String payload) {
    nodes.replicas.values().forEach(replica -> replica.publish(payload));
  }

  private static final class Heard implements EventFeed.Listener {
    private final List<String> texts = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();
    private boolean goesOn;

    @Override
    public void accept(String group, List<Event> events, ChangePosition next) {
      for (Event event : events) {
        String text =
            (event instanceof Message sent ? sent.payload() : ((KeyEvent) event).key()).toUtf8();
        if (text.equals("throw")) {
          throw new IllegalStateException("on purpose");
        }
        texts.add(text);
        if (text.equals("pause")) {
          resumed.join();
        }
      }
    }

    @Override
    public boolean missed(String group, Set<EventName> names) {
      return goesOn && texts.add(names.toString());
    }

    @Override
    public void lost(String group) {
      texts.add("lost");
    }

    void is(String... expected) {
      Await.until(PATIENCE, texts::toString, () -> texts.size() >= expected.length);
      assertThat(texts).containsExactly(expected);
    }
  }
}
