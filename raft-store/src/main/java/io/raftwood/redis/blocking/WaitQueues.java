package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.ReceiptOwner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * The waits on the keys of one group, in the order of their arrival, as its leader keeps them. For
 * one thread, but for {@link #touch}.
 */
final class WaitQueues {
  /**
   * While a key has fewer elements, its waits are served one after another, so that the oldest gets
   * the first element. With more, throughput matters, and as many are woken as there are elements.
   */
  static final int BACKLOG = 16;

  /** A wait that was woken so long ago no longer holds up those behind it. */
  static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final Comparator<Wait> BY_ARRIVAL =
      Comparator.<Wait>comparingLong(wait -> wait.arrivalNanos)
          .thenComparingLong(wait -> wait.number);

  private final Map<Name, Map<Awaited, NavigableSet<Wait>>> queues = new ConcurrentHashMap<>();
  private final Set<Name> touched = ConcurrentHashMap.newKeySet();

  /** Those whose turn it is, with its beginning; the oldest first. */
  private final Map<Wait, Long> turns = new LinkedHashMap<>();

  private long added;

  /** Has an order for the same reason as {@link Awaited}. */
  private record Name(int database, Bytes key) implements Comparable<Name> {
    static Name of(Awaited awaited) {
      return new Name(awaited.database(), awaited.key());
    }

    @Override
    public int compareTo(Name other) {
      return database == other.database ? key.compareTo(other.key) : database - other.database;
    }
  }

  /** One blocked call. */
  static final class Wait {
    final ReceiptOwner owner;
    final long id;
    final List<Awaited> awaited;
    private final long arrivalNanos;
    private long number;
    private boolean woken;

    Wait(ReceiptOwner owner, long id, List<Awaited> awaited, long arrivalNanos) {
      this.owner = owner;
      this.id = id;
      this.awaited = awaited;
      this.arrivalNanos = arrivalNanos;
    }
  }

  void add(Wait wait) {
    wait.number = added++;
    for (Awaited awaited : wait.awaited) {
      queues
          .computeIfAbsent(Name.of(awaited), name -> new HashMap<>(2))
          .computeIfAbsent(awaited, same -> new TreeSet<>(BY_ARRIVAL))
          .add(wait);
    }
    touchKeys(wait);
  }

  /** {@code wait} was woken and found nothing. It keeps its place. */
  void resume(Wait wait) {
    wait.woken = false;
    turns.remove(wait);
    touchKeys(wait);
  }

  void remove(Wait wait) {
    turns.remove(wait);
    for (Awaited awaited : wait.awaited) {
      queues.computeIfPresent(
          Name.of(awaited),
          (name, ofKey) -> {
            ofKey.computeIfPresent(
                awaited, (same, queue) -> queue.remove(wait) && queue.isEmpty() ? null : queue);
            return ofKey.isEmpty() ? null : ofKey;
          });
    }
    touchKeys(wait);
  }

  /** Notes that a key has changed; whether anybody waits on it. From any thread. */
  boolean touch(int database, Bytes key) {
    Name name = new Name(database, key);
    boolean waited = queues.containsKey(name);
    if (waited) {
      touched.add(name);
    }
    return waited;
  }

  /** The same for all keys. */
  void touchAll() {
    touched.addAll(queues.keySet());
  }

  private void touchKeys(Wait wait) {
    wait.awaited.forEach(awaited -> touch(awaited.database(), awaited.key()));
  }

  /**
   * The waits to wake now. Looks only at keys that have changed, or whose queues have.
   *
   * @param available how many waits could be served
   */
  List<Wait> wake(ToLongFunction<Awaited> available, long nowNanos) {
    endTurns(nowNanos);
    List<Wait> woken = new ArrayList<>();
    for (Name name : List.copyOf(touched)) {
      touched.remove(name);
      queues
          .getOrDefault(name, Map.of())
          .forEach(
              (awaited, queue) -> wake(queue, available.applyAsLong(awaited), nowNanos, woken));
    }
    return woken;
  }

  private void wake(NavigableSet<Wait> queue, long available, long nowNanos, List<Wait> woken) {
    long left = available < BACKLOG ? Math.min(available, 1) : available;
    for (Iterator<Wait> waits = queue.iterator(); left > 0 && waits.hasNext(); ) {
      Wait wait = waits.next();
      if (!wait.woken) {
        wait.woken = true;
        turns.put(wait, nowNanos);
        woken.add(wait);
      }
      left -= turns.containsKey(wait) ? 1 : 0;
    }
  }

  private void endTurns(long nowNanos) {
    for (var each = turns.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Wait, Long> turn = each.next();
      if (nowNanos - turn.getValue() < TURN_NANOS) {
        return;
      }
      touchKeys(turn.getKey());
      each.remove();
    }
  }
}
