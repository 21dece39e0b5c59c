package io.raftwood.redis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.fixtures.Await;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.pubsub.PubSub.Reason;
import io.raftwood.redis.pubsub.Topic.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's subscribers when groups fail, the node is dropped, or limits are reached. */
class PubSubTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final List<Topic> NEWS = List.of(topic(Kind.CHANNEL, "news"));

  private final TwoGroups cluster = new TwoGroups();
  private final PubSub node = cluster.node("n1", 1);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void eventsAreReadOnlyWhileSomebodyWantsThem() {
    Subscriber client = subscribed(NEWS);
    assertThat(cluster.feed.isFollowed(ChangeKind.OBJECT)).isFalse();
    List<Topic> keys = List.of(topic(Kind.CHANNEL, "__keyspace@0__:k"));
    client.subscribe(keys).join();
    cluster.groups.get(1).call("set", "k", "v");
    client.unsubscribe(keys, LONG).join();
    assertThat(payloads(client)).containsExactly("set");
    assertThat(cluster.feed.isFollowed(ChangeKind.OBJECT)).isFalse();
    client.unsubscribe(NEWS, LONG).join();
    assertThat(cluster.feed.isFollowed(ChangeKind.MESSAGE)).isFalse();
  }

  @Test
  void aSubscriptionThatOneGroupMissesIsTakenBack() {
    cluster.loses = group -> group == 1;
    Subscriber client = node.subscriber("shop", () -> {}, () -> {});
    assertThatThrownBy(client.subscribe(NEWS, Duration.ofMillis(1))::join)
        .hasCauseInstanceOf(GroupUnavailableException.class);
    publish(0, "news", "a");
    cluster.loses = group -> false;
    await(() -> !cluster.feed.isFollowed(ChangeKind.MESSAGE));
    assertThat(payloads(client)).isEmpty();
    assertThat(publish(0, "news", "b") + publish(1, "news", "b")).isZero();
  }

  @Test
  void withoutAMajorityUnsubscribingEndsTheMessagesAllTheSame() {
    Subscriber client = subscribed(NEWS);
    cluster.loses = group -> true;
    client.unsubscribe(NEWS, Duration.ofMillis(1)).join();
    assertThat(publish(0, "news", "a")).isOne();
    assertThat(payloads(client)).isEmpty();
  }

  @Test
  void aNodeThatOneGroupDropsClosesItsSubscribersAndBeginsAnew() {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    node.subscriber("shop", () -> {}, () -> closed.complete(null)).subscribe(NEWS).join();
    cluster.apply(1, new SubscriptionCommand.Drop(new Holder("n1", 1, 1)));
    closed.join();
    Subscriber next = subscribed(NEWS);
    assertThat(List.of(publish(0, "news", "a"), publish(1, "news", "b"))).containsOnly(1L);
    assertThat(payloads(next)).containsExactly("a", "b");
    assertThat(node.figures().closed()).containsEntry(Reason.DROPPED, 1L);
  }

  @Test
  void aGapOrBeingCutOffClosesEverybody() {
    subscribed(NEWS);
    cluster.feed.lose("data-1");
    await(() -> publish(0, "news", "a") == 0);
    subscribed(NEWS);
    node.cutOff();
    await(() -> publish(0, "news", "a") == 0);
    assertThat(node.figures().closed())
        .containsEntry(Reason.GAP, 1L)
        .containsEntry(Reason.DROPPED, 1L);
    assertThat(node.figures().backlogBytes()).isZero();
  }

  @Test
  void aGapAmongEventsOfKeysClosesOnlyThoseWhoWantThem() {
    List<Topic> keys = List.of(topic(Kind.PATTERN, "__keyspace@0__:*"));
    Subscriber plain = subscribed(NEWS);
    subscribed(keys);
    cluster.feed.lose("data-1");
    await(() -> publish(0, "__keyspace@0__:k", "a") == 0);
    assertThat(node.figures().closed()).containsEntry(Reason.GAP, 1L);
    Subscriber next = subscribed(keys);
    cluster.groups.get(1).call("set", "k", "v");
    publish(1, "news", "b");
    assertThat(payloads(plain)).containsExactly("b");
    assertThat(payloads(next)).containsExactly("set");
  }

  @ParameterizedTest
  @CsvSource({
    "CHANNEL, __keyevent@0__:expired, SET, 0",
    "PATTERN, __keyevent@*__:expired, SET, 0",
    "PATTERN, __key*__:*, FLUSHED, 0",
    "PATTERN, *, SET, 0",
    "CHANNEL, __keyevent@15__:expired, EXPIRED, 1",
    "PATTERN, __keyevent@*__:exp*, EXPIRE, 1",
    "CHANNEL, __keyspace@0__:k, SET, 1",
    "PATTERN, __key*__:expired, SET, 1"
  })
  void missedEventsCloseOnlyThoseWhoMayHaveWantedThem(
      Kind kind, String name, EventName missed, long closed) {
    subscribed(List.of(topic(Kind.CHANNEL, "__keyevent@0__:del")));
    subscribed(List.of(topic(kind, name)));
    cluster.feed.miss("data-1", Set.of(missed));
    cluster.settle();
    assertThat(node.figures().closed()).containsEntry(Reason.GAP, closed);
  }

  @Test
  void allNotificationsOfTheLargestMsetOfShortKeysCanWait() {
    Subscriber client = subscribed(List.of(topic(Kind.PATTERN, "__key*__:*")));
    for (int i = 0; i < RedisLimits.KEYS_MAX; i++) {
      Bytes key = Bytes.utf8("session:" + (100_000_000_000L + i));
      synchronized (node) {
        node.deliver(
            new KeyEvent(0, key, KeyEvent.STRING, EventName.SET, 0, ChangePosition.FIRST), 1);
      }
    }
    assertThat(client.waiting()).isEqualTo(2 * RedisLimits.KEYS_MAX);
  }

  @Test
  void aMessageCountsOnceAndTheSlowestMakesRoom() {
    String large = "x".repeat(7 << 20);
    for (String channel : List.of("a", "a", "a", "b", "c")) {
      subscribed(List.of(topic(Kind.CHANNEL, channel)));
    }
    "aaabbbbcc".chars().forEach(channel -> publish(0, Character.toString(channel), large));
    assertThat(node.figures().subscribers()).isEqualTo(5);
    publish(0, "c", large);
    assertThat(node.figures().closed()).containsEntry(Reason.SLOW, 1L);
    await(() -> publish(0, "b", "") == 0);
  }

  @Test
  void aCostlyPatternHurtsOnlyItsSubscriber() {
    String channel = "a".repeat(60_000);
    subscribed(List.of(topic(Kind.PATTERN, "*" + "a".repeat(1000) + "b")));
    Subscriber other = subscribed(List.of(topic(Kind.PATTERN, "*a")));
    publish(0, channel, "m");
    assertThat(payloads(other)).containsExactly("m");
    assertThat(node.figures().closed()).containsEntry(Reason.PATTERN, 1L);
  }

  @Test
  void manyPatternsShareTheStepsOfOneMessage() {
    // Each alone stays below its limit.
    subscribed(
        IntStream.range(0, 1_000)
            .mapToObj(i -> topic(Kind.PATTERN, "*" + "a".repeat(10) + i))
            .toList());
    Subscriber other = subscribed(List.of(topic(Kind.PATTERN, "aa*")));
    publish(0, "a".repeat(60_000), "m");
    assertThat(payloads(other)).containsExactly("m");
    assertThat(node.figures().closed()).containsEntry(Reason.PATTERN, 1L);
  }

  @Test
  void aNodeHasRoomForSoManySubscriptions() {
    Subscriber client = subscribed(many(Kind.PATTERN, 1_600));
    assertThatThrownBy(() -> client.subscribe(many(Kind.PATTERN, 2_000)))
        .hasMessageContaining("too many patterns");
    assertThatThrownBy(() -> client.subscribe(many(Kind.CHANNEL, 111_000)))
        .hasMessageContaining("too many subscriptions");
    subscribed(many(Kind.PATTERN, 1_600));
    client.subscribe(many(Kind.CHANNEL, 10_000)).join();
    assertThat(publish(1, "t9999", "m")).isOne();
  }

  @Test
  void usersWithManyPatternsLeaveRoomForOthers() {
    Subscriber first = withPatterns("a", 1024);
    withPatterns("b", 1024);
    assertThatThrownBy(() -> withPatterns("a", 1025)).hasMessageContaining("of one user");
    assertThatThrownBy(() -> withPatterns("c", 65)).hasMessageContaining("of one node");
    withPatterns("c", 64);
    first.close();
    // Updates are applied in order, so the first user's patterns are gone after this one.
    subscribed(NEWS);
    withPatterns("c", 900);
  }

  /** Each pattern counts 64 bytes. */
  private Subscriber withPatterns(String user, int count) {
    Subscriber client = node.subscriber(user, () -> {}, () -> {});
    client
        .subscribe(
            IntStream.range(0, count)
                .mapToObj(i -> topic(Kind.PATTERN, "%s%031d".formatted(user, i)))
                .toList())
        .join();
    return client;
  }

  private static List<Topic> many(Kind kind, int count) {
    return IntStream.range(0, count).mapToObj(i -> topic(kind, "t" + i)).toList();
  }

  private static Topic topic(Kind kind, String name) {
    return new Topic(kind, Bytes.utf8(name));
  }

  private Subscriber subscribed(List<Topic> topics) {
    Subscriber client = node.subscriber("shop", () -> {}, () -> {});
    client.subscribe(topics).join();
    return client;
  }

  private long publish(int group, String channel, String message) {
    RedisReply receivers = cluster.groups.get(group).call("publish", channel, message);
    cluster.settle();
    return ((RedisReply.Number) receivers).number();
  }

  private static List<String> payloads(Subscriber client) {
    List<String> all = new ArrayList<>();
    for (Optional<Delivery> next = client.poll(); next.isPresent(); next = client.poll()) {
      all.add(next.get().payload().toUtf8());
    }
    return all;
  }

  private static void await(BooleanSupplier condition) {
    Await.until(LONG, () -> "the groups still have the subscription", condition);
  }
}
