package io.raftwood.redis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.fixtures.Await;
import io.raftwood.memory.ByteBudget;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.pubsub.Topic.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients of two nodes come and go while two groups publish, and old updates arrive again. Every
 * message reaches as many as {@code PUBLISH} has said, and all whose subscription was confirmed.
 */
class PubSubPropertyTest {
  private static final int STEPS = Integer.getInteger("raftwood.pubsub.steps", 1500);
  private static final Duration LONG = Duration.ofMinutes(1);

  private static final List<String> CHANNELS =
      List.of("", "a", "ab", "b", "*", "\0", "a".repeat(Topic.CHANNEL_BYTES_MAX));

  private static final Map<String, Predicate<String>> PATTERNS =
      Map.of(
          "",
          String::isEmpty,
          "*",
          name -> !name.isEmpty(),
          "?",
          name -> name.length() == 1,
          "\\*",
          "*"::equals,
          "*b",
          name -> name.endsWith("b"),
          "a" + "*".repeat(Topic.PATTERN_BYTES_MAX - 1),
          name -> name.startsWith("a"));

  private final TwoGroups cluster = new TwoGroups();
  private final List<PubSub> nodes = List.of(cluster.node("n1", 1), cluster.node("n2", 7));
  private final List<Client> clients = IntStream.range(0, 5).mapToObj(Client::new).toList();
  private SplittableRandom random;

  private final class Client {
    private final Subscriber subscriber;
    private final Set<Topic> confirmed = new HashSet<>();
    private Set<Topic> changing = Set.of();
    private boolean joining;
    private CompletableFuture<Void> change = CompletableFuture.completedFuture(null);

    Client(int number) {
      subscriber = nodes.get(number % 2).subscriber("shop", () -> {}, () -> {});
    }

    /** Lets the last change end, and begins another. */
    void change(List<Topic> topics, boolean joins) {
      change.join();
      if (joining) {
        confirmed.addAll(changing);
      }
      changing = Set.copyOf(topics);
      joining = joins;
      if (!joins) {
        topics.forEach(confirmed::remove);
      }
      change = joins ? subscriber.subscribe(topics) : subscriber.unsubscribe(topics, LONG);
    }

    int take(boolean sharded, String channel, String payload) {
      List<Topic> got = new ArrayList<>();
      for (Optional<Delivery> next = subscriber.poll();
          next.isPresent();
          next = subscriber.poll()) {
        assertThat(next.get().payload().toUtf8()).isEqualTo(payload);
        got.add(next.get().topic());
      }
      Predicate<Topic> fits = topic -> fits(topic, sharded, channel);
      assertThat(got)
          .doesNotHaveDuplicates()
          .allMatch(fits.and(topic -> confirmed.contains(topic) || changing.contains(topic)));
      assertThat(confirmed.stream().filter(fits)).allMatch(got::contains);
      return got.size();
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void countsAndDeliveriesAgree(long seed) {
    random = new SplittableRandom(seed);
    ByteBudget memory = new ByteBudget(Long.MAX_VALUE);
    nodes.forEach(node -> node.accountIn(memory));
    for (int step = 0; step < STEPS; step++) {
      int kind = random.nextInt(8);
      if (kind < 4) {
        one(clients).change(List.of(topic(), topic()), kind == 0);
      } else if (kind == 4 && !cluster.sent.isEmpty()) {
        one(cluster.sent).run();
      } else {
        publish(random.nextInt(4) == 0, one(CHANNELS), "m" + step);
      }
    }
    clients.forEach(client -> client.subscriber.close());
    Await.until(
        LONG, () -> "a node still reads", () -> !cluster.feed.isFollowed(ChangeKind.MESSAGE));
    assertThat(memory.used()).isZero();
    cluster.groups.forEach(group -> {
      assertThat(group.call("pubsub", "channels")).isEqualTo(new RedisReply.Array(List.of()));
      assertThat(group.call("pubsub", "numpat")).isEqualTo(new RedisReply.Number(0));
    });
  }

  private void publish(boolean sharded, String channel, String payload) {
    RedisReply said = one(cluster.groups).call(sharded ? "spublish" : "publish", channel, payload);
    cluster.settle();
    int got = clients.stream().mapToInt(client -> client.take(sharded, channel, payload)).sum();
    long counted = ((RedisReply.Number) said).number();
    // The longest channel uses up the steps for patterns.
    assertThat(counted).isBetween((long) got, channel.length() > 2 ? Long.MAX_VALUE : got);
  }

  private static boolean fits(Topic topic, boolean sharded, String channel) {
    String name = topic.name().toUtf8();
    return sharded == (topic.kind() == Kind.SHARD)
        && (topic.isPattern() ? PATTERNS.get(name).test(channel) : name.equals(channel));
  }

  private Topic topic() {
    Kind kind = one(List.of(Kind.values()));
    List<String> names =
        kind == Kind.PATTERN ? PATTERNS.keySet().stream().sorted().toList() : CHANNELS;
    return new Topic(kind, Bytes.utf8(one(names)));
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
