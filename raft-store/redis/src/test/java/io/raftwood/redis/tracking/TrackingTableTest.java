package io.raftwood.redis.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.memory.ByteBudget;
import io.raftwood.redis.tracking.TrackingTable.FlushReason;
import io.raftwood.redis.tracking.TrackingTable.Invalidations;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrackingTableTest {
  private static final int KEYS_MAX = 40;
  private static final long BYTES_MAX = KEYS_MAX * (TrackingTable.OVERHEAD_BYTES + 4L);

  private final ByteBudget memory = new ByteBudget(Long.MAX_VALUE);
  private final TrackingTable table = new TrackingTable(BYTES_MAX, memory);
  private final Tracker client = open();

  @Test
  void anInvalidationWaitsOnlyForTheReplyWithItsKey() {
    read(client, "cached");
    table.requested(client, keys("in flight"), true);
    change("in flight", "cached", "unread");
    assertThat(told(client)).containsExactly("cached");
    table.replied(client);
    assertThat(told(client)).containsExactly("in flight");
    change("in flight", "cached");
    assertThat(told(client)).isEmpty();
  }

  @Test
  void aReadThatMeetsAFlushIsInvalidatedAfterItsReply() {
    table.requested(client, keys("k"), true);
    table.flushAll(FlushReason.GAP);
    assertThat(table.poll(client).all()).isTrue();
    table.replied(client);
    assertThat(told(client)).containsExactly("k");
  }

  @Test
  void aFlushMarkerReachesOnlyTheUsersOfItsDatabase() {
    Tracker confined = table.open(DatabaseSet.of(1), () -> {});
    List.of(client, confined).forEach(tracker -> read(tracker, "k"));
    table.changed(List.of(event("", EventName.FLUSHED, 0)));
    assertThat(table.poll(client).all()).isTrue();
    assertThat(told(confined)).isEmpty();
  }

  @Test
  void aFullTableEvictsTheOldestKeyOfTheLargestClient() {
    Tracker modest = open();
    read(modest, "mine");
    IntStream.range(0, KEYS_MAX).forEach(i -> read(client, "" + (2000 - i)));
    assertThat(told(client)).containsExactly("2000");
    assertThat(told(modest)).isEmpty();
    assertThat(table.figures().evictions()).isOne();
  }

  @Test
  void aClientThatDoesNotReadIsFlushedAlone() {
    Tracker stuck = open();
    List.of(client, stuck).forEach(tracker -> table.broadcast(tracker, keys("")));
    for (int i = 0; i < 100; i++) {
      change("k" + i);
      assertThat(told(client)).containsExactly("k" + i);
    }
    assertThat(table.poll(stuck)).isEqualTo(new Invalidations(true, List.of()));
    assertThat(table.figures().flushes()).containsEntry(FlushReason.OVERFLOW, 1L);
  }

  @Test
  void theMemoryAndTheWorkOfPrefixesAreBounded() {
    assertThat(table.broadcast(client, keys("p".repeat((int) BYTES_MAX / 4)))).isFalse();
    assertThat(memory.used()).isZero();
    table.broadcast(client, keys("k"));
    table.changed(
        Collections.nCopies(TrackingTable.BROADCAST_STEPS_MAX + 1, event("k", EventName.SET, 0)));
    assertThat(table.poll(client).all()).isTrue();
  }

  @Test
  void anIgnoredWriteLeavesItsKeyTrackedAndHidesNoExpiry() {
    Tracker other = open();
    List.of(client, other).forEach(tracker -> read(tracker, "k"));
    table.ignore(client, 7);
    table.changed(List.of(event("k", EventName.SET, 7)));
    assertThat(told(client)).isEmpty();
    assertThat(told(other)).containsExactly("k");
    table.changed(List.of(event("k", EventName.EXPIRED, 7)));
    assertThat(told(client)).containsExactly("k");
  }

  @Test
  void aWriteWithoutAnOriginIsNobodysOwn() {
    read(client, "k");
    table.ignore(client, 0);
    change("k");
    assertThat(told(client)).containsExactly("k");
  }

  @Test
  void noInterleavingLeavesAnOldValueOrExceedsTheMemory() {
    Random random = new Random(34);
    Map<String, Integer> stored = new HashMap<>();
    List<Cache> caches = Stream.of("", "", "", "1", "12", "121", "2").map(Cache::new).toList();
    for (int step = 1; step <= 50_000; step++) {
      Cache cache = caches.get(random.nextInt(caches.size()));
      String key = Integer.toString(random.nextInt(60), 3);
      switch (random.nextInt(6)) {
        case 0 -> {
          stored.put(key, step);
          change(key);
        }
        case 1 -> cache.reply();
        case 2 -> {
          cache.poll();
          cache.values.forEach(
              (name, value) -> assertThat(value).as(name).isEqualTo(stored.get(name)));
        }
        default -> cache.request(key, stored.get(key));
      }
      assertThat(memory.used()).isBetween(0L, BYTES_MAX * 3 / 2);
    }
    assertThat(table.figures().evictions()).isPositive();
    assertThat(table.figures().flushes().get(FlushReason.OVERFLOW)).isPositive();
    caches.forEach(cache -> table.close(cache.tracker));
    assertThat(memory.used()).isZero();
  }

  /** A client in the default mode, or with a prefix. */
  private final class Cache {
    final Map<String, Integer> values = new HashMap<>();
    final Map<String, Integer> inFlight = new HashMap<>();
    final AtomicBoolean woken = new AtomicBoolean();
    final Tracker tracker = table.open(DatabaseSet.ALL, () -> woken.set(true));
    final String prefix;

    Cache(String prefix) {
      this.prefix = prefix;
      table.broadcast(tracker, prefix.isEmpty() ? keys() : keys(prefix));
    }

    void request(String key, Integer value) {
      if (key.startsWith(prefix) && !values.containsKey(key) && !inFlight.containsKey(key)) {
        table.requested(tracker, keys(key), prefix.isEmpty());
        inFlight.put(key, value);
      }
    }

    void reply() {
      values.putAll(inFlight);
      inFlight.clear();
      table.replied(tracker);
    }

    void poll() {
      while (woken.getAndSet(false)) {
        Invalidations next = table.poll(tracker);
        values.keySet().removeIf(key -> next.all() || next.keys().contains(Bytes.utf8(key)));
      }
    }
  }

  private Tracker open() {
    return table.open(DatabaseSet.ALL, () -> {});
  }

  private void read(Tracker tracker, String key) {
    table.requested(tracker, keys(key), true);
    table.replied(tracker);
  }

  private void change(String... keys) {
    table.changed(Stream.of(keys).map(key -> event(key, EventName.SET, 0)).toList());
  }

  private List<String> told(Tracker tracker) {
    Invalidations next = table.poll(tracker);
    assertThat(next.all()).isFalse();
    return next.keys().stream().map(Bytes::toUtf8).toList();
  }

  private static KeyEvent event(String key, EventName name, long origin) {
    return new KeyEvent(0, Bytes.utf8(key), KeyEvent.STRING, name, origin, ChangePosition.FIRST);
  }

  private static List<Bytes> keys(String... names) {
    return Stream.of(names).map(Bytes::utf8).toList();
  }
}
