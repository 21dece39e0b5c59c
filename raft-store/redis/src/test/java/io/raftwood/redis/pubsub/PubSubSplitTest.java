package io.raftwood.redis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.Event;
import io.raftwood.change.Message;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRule;
import io.raftwood.watch.EventFeed;
import io.raftwood.watch.NodeChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers while groups split, and the cluster map shows that late. */
class PubSubSplitTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** One in each quarter of the slots. */
  private static final List<String> KEYS = List.of("a", "ka", "qa", "za");

  private final InMemoryShards shards = new InMemoryShards(SlotRule.HASH_TAGS);
  private final NodeChanges events = shards.events();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final PubSub node =
      new PubSub(new PubSub.Node("n1", () -> 1, shards, shards, EventFeed.of(events), timer));
  private final Subscriber client = node.subscriber("shop", () -> {}, () -> {});

  @AfterEach
  void stop() {
    events.close();
    timer.shutdownNow();
  }

  @Test
  void theMessagesOfEachKeyComeOnceAndInOrder() {
    client.subscribe(channel("news")).join();
    List<String> sent = new ArrayList<>(publish("news", 0, 1));
    for (int cut : List.of(512, 768, 256)) {
      Runnable showChild = shards.splitAheadOfMap(cut);
      sent.addAll(publish("news", cut, 1));
      showChild.run();
    }
    client.unsubscribe(channel("news"), LIMIT).join();
    publish("news", 1, 0);
    assertThat(byKey(received())).isEqualTo(byKey(sent));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSubscriptionThatMeetsASplitReachesTheChild(boolean first) {
    if (!first) {
      client.subscribe(channel("other")).join();
    }
    shards.splitAfter(0, 512);
    String notifications = "__keyevent@0__:set";
    client.subscribe(channel(notifications)).join();
    shards.split(768);
    List<String> sent = new ArrayList<>(publish(notifications, 0, 1));
    KEYS.forEach(key -> shards.call(0, "set", key, "v"));
    sent.addAll(KEYS);
    client.unsubscribe(channel(notifications), LIMIT).join();
    assertThat(byKey(received())).isEqualTo(byKey(sent));
  }

  @Test
  void aFeedFromBeforeSplitsReadsEachParentFirst() {
    List<String> sent = new ArrayList<>();
    for (int cut : List.of(512, 768)) {
      for (int page = 0; page < 3; page++) {
        sent.add(cut + " " + page);
        publish("za", cut + " " + page, "x".repeat(200_000));
      }
      shards.split(cut);
    }
    sent.add("last");
    publish("za", "last", "x");
    List<String> heard = new CopyOnWriteArrayList<>();
    EventFeed.of(events)
        .follow(
            Set.of(ChangeKind.MESSAGE),
            Map.of("data-0", ChangePosition.FIRST),
            new EventFeed.Listener() {
              @Override
              public void accept(String group, List<Event> page, ChangePosition next) {
                page.forEach(event -> heard.add(((Message) event).channel().toUtf8()));
              }

              @Override
              public void lost(String group) {
                heard.add("lost");
              }
            });
    Await.until(LIMIT, heard::toString, () -> heard.contains("last"));
    assertThat(heard).isEqualTo(sent);
  }

  private List<String> publish(String channel, int number, int receivers) {
    for (String key : KEYS) {
      assertThat(publish(key, channel, key + number)).isEqualTo(new RedisReply.Number(receivers));
    }
    return KEYS.stream().map(key -> key + number).toList();
  }

  private RedisReply publish(String key, String channel, String message) {
    return shards.call(
        0, "eval", "return redis.call('publish', unpack(ARGV))", "1", key, channel, message);
  }

  private List<String> received() {
    return Stream.generate(client::poll)
        .takeWhile(Optional::isPresent)
        .map(next -> next.orElseThrow().payload().toUtf8())
        .toList();
  }

  private static Map<Character, List<String>> byKey(List<String> messages) {
    return messages.stream().collect(Collectors.groupingBy(message -> message.charAt(0)));
  }

  private static List<Topic> channel(String name) {
    return List.of(new Topic(Topic.Kind.CHANNEL, Bytes.utf8(name)));
  }
}
