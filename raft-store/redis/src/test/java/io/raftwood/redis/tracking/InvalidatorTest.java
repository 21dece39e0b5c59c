package io.raftwood.redis.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InMemoryEvents;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.tracking.TrackingTable.FlushReason;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.slot.SlotRule;
import io.raftwood.watch.EventFeed;
import io.raftwood.watch.NodeChanges;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tracking over the real feed of groups in memory. */
class InvalidatorTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration SOON = Duration.ofMillis(20);

  /** One in each half of the slots. */
  private static final List<Bytes> KEYS = List.of(Bytes.utf8("a"), Bytes.utf8("za"));

  private final InMemoryShards shards = new InMemoryShards(SlotRule.HASH_TAGS);
  private final NodeChanges events = shards.events();
  private final TrackingTable table = new TrackingTable(1 << 20, new ByteBudget(Long.MAX_VALUE));
  private final Tracker client = table.open(DatabaseSet.ALL, () -> {});

  @AfterEach
  void stop() {
    table.close(client);
    events.close();
  }

  @Test
  void keysStayTrackedThroughASplit() {
    Invalidator node = start(EventFeed.of(events), LIMIT);
    Runnable showChild = shards.splitAheadOfMap(512);
    KEYS.forEach(key -> shards.call(0, "set", key.toUtf8(), "v"));
    CompletableFuture<Boolean> seen = awaitWrites(node);
    assertThat(seen).isNotDone();
    showChild.run();
    assertThat(seen.join()).isTrue();
    assertThat(table.poll(client).keys()).containsExactlyInAnyOrderElementsOf(KEYS);
  }

  @Test
  void aWriteThatChangesNothingIsSeenToo() {
    Invalidator node = start(EventFeed.of(events), LIMIT);
    shards.call(0, "set", "a", "v", "xx");
    assertThat(awaitWrites(node).join()).isTrue();
    assertThat(table.poll(client)).isEqualTo(new TrackingTable.Invalidations(false, List.of()));
  }

  /** A restore begins with a jump of the revision, and its items keep their older ones. */
  @ParameterizedTest
  @EnumSource(RestoreRule.class)
  void restoresAndImportsInvalidate(RestoreRule rule) {
    Invalidator node = start(EventFeed.of(events), LIMIT);
    Bytes id = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);
    shards.apply(0, Command.of(Family.RESTORE.id(), new RestoreCommand.Begin(id).encode()));
    shards.apply(0, new KernelCommand.Raise(1_000, 0).toCommand());
    Bytes value = Bytes.utf8("v");
    Bytes string = new RecordItem(RecordId.key(KEYS.get(0)), 1, 9, 0, value).encode();
    Bytes field = new ElementItem(ObjectType.HASH, KEYS.get(1), 7, 9, 0, value, value).encode();
    List<Bytes> items = List.of(string, new DatabaseItem(3, field).encode());
    RestoreCommand put = new RestoreCommand.Put(id, rule, Family.KV.id(), items);
    shards.apply(0, Command.of(Family.RESTORE.id(), put.encode()));
    assertThat(awaitWrites(node).join()).isTrue();
    assertThat(table.poll(client)).isEqualTo(new TrackingTable.Invalidations(false, KEYS));
  }

  @Test
  void eventsThatAreGoneFlushTheCache() {
    start(EventFeed.of(events), LIMIT);
    Runnable showChild = shards.splitAheadOfMap(512);
    shards.call(0, "set", "za", "v");
    shards.forgetChanges("data-1");
    showChild.run();
    awaitFlush(FlushReason.GAP);
  }

  @Test
  void aFeedThatStandsStillFlushesTheCache() {
    start(EventFeed.of(events), SOON.multipliedBy(5));
    events.close();
    awaitFlush(FlushReason.BEHIND);
  }

  @Test
  void aPurgeThatLagsFlushesTheCachesOfItsDatabaseOnly() {
    InMemoryRedis redis = new InMemoryRedis();
    redis.callIn(3, Stream.of("psetex", "a", "1", "v").map(Bytes::utf8).toList());
    Invalidator node =
        new Invalidator(
            table, EventFeed.of(events), shards, redis, new Invalidator.Timing(SOON, LIMIT, LIMIT));
    Tracker other = table.open(DatabaseSet.ALL, () -> {});
    Map.of(3, client, 4, other)
        .forEach((database, tracker) -> {
          TrackedStore.register(
              table, tracker, InDatabase.of(database, new RedisRead.Get(KEYS.get(0))), true);
          table.replied(tracker);
        });
    redis.pass(3000);
    assertThat(node.start(LIMIT).join()).isTrue();
    awaitFlush(FlushReason.EXPIRY);
    assertThat(table.poll(other).all()).isFalse();
    table.close(other);
  }

  @Test
  void eventsAreReadOnlyWhileAClientTracks() {
    InMemoryEvents feed = new InMemoryEvents(Runnable::run);
    start(feed, LIMIT);
    assertThat(feed.isFollowed(ChangeKind.OBJECT)).isTrue();
    table.close(client);
    Await.until(LIMIT, () -> "still followed", () -> !feed.isFollowed(ChangeKind.OBJECT));
  }

  private Invalidator start(EventFeed feed, Duration lagMax) {
    Invalidator node =
        new Invalidator(table, feed, shards, shards, new Invalidator.Timing(SOON, lagMax, LIMIT));
    assertThat(node.start(LIMIT).join()).isTrue();
    table.requested(client, KEYS, true);
    table.replied(client);
    return node;
  }

  private static CompletableFuture<Boolean> awaitWrites(Invalidator node) {
    return node.awaitWrites(
        KEYS.stream().map(key -> new DatabaseKey(0, key)).toList(), Runnable::run);
  }

  private void awaitFlush(FlushReason reason) {
    Await.until(LIMIT, () -> "no flush", () -> table.poll(client).all());
    assertThat(table.figures().flushes().get(reason)).isPositive();
  }
}
