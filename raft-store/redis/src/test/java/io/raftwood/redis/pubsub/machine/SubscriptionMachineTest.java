package io.raftwood.redis.pubsub.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Event;
import io.raftwood.change.Message;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.pubsub.Holder;
import io.raftwood.redis.pubsub.SubscriptionCommand;
import io.raftwood.redis.pubsub.SubscriptionCommand.Count;
import io.raftwood.redis.pubsub.SubscriptionCommand.Drop;
import io.raftwood.redis.pubsub.SubscriptionCommand.Update;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.redis.pubsub.Topic.Kind;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rows of subscriptions, and what {@code PUBLISH} makes of them. */
class SubscriptionMachineTest {
  private static final GoldenFile GOLDEN = GoldenFile.read("subscriptions-1.hex");
  private static final Holder FIRST = new Holder("n1", 3, 1);
  private static final Update UPDATE =
      new Update(
          FIRST,
          true,
          List.of(
              count(Kind.CHANNEL, "a", 2),
              count(Kind.PATTERN, "p*", 1),
              count(Kind.SHARD, "s", 300)));

  private final InMemoryRedis redis = new InMemoryRedis();
  private final List<Event> events = new ArrayList<>();

  @BeforeEach
  void subscribe() {
    redis.onEvents(events::addAll);
    apply(UPDATE);
  }

  @Test
  void commandsRowsAndNoticesHaveTheirFormat() {
    assertThat(SubscriptionCommand.LAYOUT.decode(GOLDEN.get("update"))).isEqualTo(UPDATE);
    assertThat(rows())
        .containsExactlyElementsOf(
            Stream.of("holders", "channel", "patterns", "shard")
                .flatMap(row -> Stream.of(GOLDEN.get(row + " key"), GOLDEN.get(row + " value")))
                .toList());
    apply(new Drop(FIRST));
    assertThat(rows()).isEmpty();
    assertThat(events)
        .map(event -> ((Message) event).payload())
        .containsExactly(GOLDEN.get("notice"), GOLDEN.get("drop"));
  }

  @Test
  void theyNeedNoFreeDisk() {

    assertThat(new SubscriptionMachine().adds(GOLDEN.get("update"))).isFalse();
    List<Bytes> arguments = Stream.of("PUBLISH", "a", "m").map(Bytes::utf8).toList();
    Invocation publish = new Invocation(arguments, 0, SlotRange.ALL, 0, Invocation.Mode.NORMAL);
    assertThat(new RedisMachine().adds(InvocationCodec.encode(publish))).isFalse();
  }

  @Test
  void whatComesLateChangesNothing() {
    apply(update(3, 2, false, 5));
    apply(UPDATE);
    apply(new Drop(FIRST));
    assertThat(receivers("a")).isEqualTo(5);
    apply(new Drop(new Holder("n1", 3, 2)));
    apply(update(3, 3, false, 7));
    assertThat(receivers("a")).isZero();
  }

  @Test
  void aNewLifeReplacesTheOldOneAndNodesAddUp() {
    apply(update(4, 1, true, 1));
    apply(new Update(new Holder("n2", 1, 1), true, List.of(count(Kind.CHANNEL, "a", 10))));
    assertThat(receivers("a")).isEqualTo(11);
    assertThat(receivers("p1")).isZero();
    assertThat(redis.call("pubsub", "channels"))
        .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Bulk(Bytes.utf8("a")))));
  }

  @Test
  void theLeaderDropsOnlyWhoIsGone() {
    try (StorageSnapshot view = redis.tablet().snapshot()) {
      assertThat(new SubscriptionPurger(holder -> false).next(view, 0)).isEmpty();
      Optional<Command> next = new SubscriptionPurger(FIRST::equals).next(view, 0);
      assertThat(next).contains(Command.of(Family.SUBSCRIPTION.id(), GOLDEN.get("drop")));
    }
  }

  @Test
  void costlyPatternsFailNoMessageAndNoScript() {
    List<Count> costly =
        IntStream.range(0, 60)
            .mapToObj(i -> count(Kind.PATTERN, "*" + "?".repeat(1000) + i, 1))
            .toList();
    apply(new Update(new Holder("n2", 1, 1), true, costly));
    assertThat(receivers("a")).isEqualTo(2);
    assertThat(receivers("x".repeat(Topic.CHANNEL_BYTES_MAX))).as("not compared").isEqualTo(60);
    String many = "for i = 1, 20000 do redis.call('publish', 'a', i) end return 1";
    assertThat(redis.call("eval", many, "0")).isEqualTo(new RedisReply.Number(1));
  }

  @Test
  void aScriptThatIsUndonePublishesNothing() {
    events.clear();
    String script = "redis.call('publish', 'a', 'm') local s = 'x' while true do s = s .. s end";
    assertThat(redis.call("eval", script, "0")).isInstanceOf(RedisReply.Error.class);
    assertThat(redis.call("eval_ro", "return redis.call('publish', 'a', 'm')", "0"))
        .isInstanceOf(RedisReply.Error.class);
    assertThat(events).isEmpty();
  }

  private static Count count(Kind kind, String name, int subscribers) {
    return new Count(new Topic(kind, Bytes.utf8(name)), subscribers);
  }

  private static Update update(long life, long serial, boolean first, int subscribers) {
    return new Update(
        new Holder("n1", life, serial), first, List.of(count(Kind.CHANNEL, "a", subscribers)));
  }

  private void apply(SubscriptionCommand command) {
    Bytes payload = SubscriptionCommand.LAYOUT.encode(command);
    redis.write(0, Family.SUBSCRIPTION.id(), payload, TestOptions.INLINE).join();
  }

  private long receivers(String channel) {
    return ((RedisReply.Number) redis.call("publish", channel, "m")).number();
  }

  private List<Bytes> rows() {
    List<Bytes> rows = new ArrayList<>();
    try (StorageSnapshot view = redis.tablet().snapshot();
        StorageCursor cursor = view.scan(Keyspace.SUBSCRIPTION.range())) {
      while (cursor.next()) {
        rows.addAll(List.of(cursor.key(), cursor.value()));
      }
    }
    return rows;
  }
}
