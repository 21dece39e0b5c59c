package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.ReceiptOwner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * The waits on the keys of one group, in the order of their arrival, as its leader keeps them.
 * Single-threaded, except for {@link #touch}, {@link #touchAll} and {@link #hasWaits}.
 */
final class WaitQueues {
  /**
   * While a key has fewer elements, only waits whose takes keep their order are woken together, so
   * that the oldest gets the first element. With more, throughput matters, and as many are woken as
   * there are elements.
   */
  static final int BACKLOG = 16;

  /** The timeout after which a woken wait no longer holds up the waits behind it. */
  static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final Comparator<Place> ORDER =
      Comparator.comparing(Place::after)
          .thenComparingLong(place -> place.call.arrivalNanos)
          .thenComparingLong(place -> place.call.number);

  /** By key, and then by {@link #queueOf}. */
  private final Map<Name, Map<Awaited, NavigableSet<Place>>> queues = new ConcurrentHashMap<>();

  private final Set<Name> touched = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean allTouched = new AtomicBoolean();

  /** The queues to look at, though their keys may not have changed. */
  private Set<Awaited> stirred = new LinkedHashSet<>();

  /** The woken waits with their wake-up times, oldest first. */
  private final Map<Wait, Long> turns = new LinkedHashMap<>();

  private final ReceiptOwner self;
  private long added;

  /**
   * At the leader {@code self}, whose own ordered waits send their takes in the order of all wakes.
   */
  WaitQueues(ReceiptOwner self) {
    this.self = self;
  }

  /** Comparable for the same reason as {@link Awaited}. */
  private record Name(int database, Bytes key) implements Comparable<Name> {
    static Name of(Awaited awaited) {
      return new Name(awaited.database(), awaited.key());
    }

    @Override
    public int compareTo(Name other) {
      return database == other.database ? key.compareTo(other.key) : database - other.database;
    }
  }

  /**
   * A wait in one queue.
   *
   * @param after the ID that an entry has to follow; constant for other kinds of waits
   */
  private record Place(Wait call, Awaited awaited, StreamId after) {
    static Place of(Wait wait, Awaited awaited) {
      Optional<StreamId> after =
          isEntry(awaited) ? StreamId.parse(awaited.detail(), 0) : Optional.empty();
      return new Place(wait, awaited, after.orElse(StreamId.MIN));
    }
  }

  private static boolean isEntry(Awaited awaited) {
    return awaited.kind() == Awaited.Kind.ENTRY;
  }

  /** Readers of a stream without a consumer group share one queue, whatever their IDs. */
  private static Awaited queueOf(Awaited awaited) {
    return isEntry(awaited)
        ? new Awaited(awaited.database(), awaited.key(), awaited.kind(), Bytes.EMPTY)
        : awaited;
  }

  /** One blocked call. */
  static final class Wait {
    final ReceiptOwner owner;
    final long id;
    final List<Awaited> awaited;
    private final long arrivalNanos;
    private final boolean ordered;
    private long number;
    private boolean woken;

    /** Whether it was woken for an element that may not come. */
    private boolean doubtful;

    Wait(ReceiptOwner owner, long id, List<Awaited> awaited, long arrivalNanos, boolean ordered) {
      this.owner = owner;
      this.id = id;
      this.awaited = awaited;
      this.arrivalNanos = arrivalNanos;
      this.ordered = ordered;
    }

    /** Whether its take follows that of {@code older} if both are woken together. */
    private boolean staysBehind(Wait older) {
      return ordered && older.ordered && owner.equals(older.owner);
    }
  }

  void add(Wait wait) {
    wait.number = added++;
    for (Awaited awaited : wait.awaited) {
      NavigableSet<Place> queue =
          queues
              .computeIfAbsent(Name.of(awaited), name -> new HashMap<>(2))
              .computeIfAbsent(queueOf(awaited), same -> new TreeSet<>(ORDER));
      Place place = Place.of(wait, awaited);
      queue.add(place);
      Place ahead = queue.lower(place);
      // Behind a wait that still sleeps, there is nothing to look for.
      if (ahead == null || ahead.call.woken) {
        stirred.add(queueOf(awaited));
      }
    }
  }

  /** {@code wait} was woken and found nothing. It keeps its place. */
  void resume(Wait wait) {
    wait.woken = false;
    wait.doubtful = false;
    turns.remove(wait);
    stirQueues(wait);
  }

  void remove(Wait wait) {
    turns.remove(wait);
    for (Awaited awaited : wait.awaited) {
      queues.computeIfPresent(
          Name.of(awaited),
          (name, ofKey) -> {
            ofKey.computeIfPresent(
                queueOf(awaited),
                (same, queue) ->
                    queue.remove(Place.of(wait, awaited)) && queue.isEmpty() ? null : queue);
            return ofKey.isEmpty() ? null : ofKey;
          });
    }
    stirQueues(wait);
  }

  boolean hasWaits(int database, Bytes key) {
    return queues.containsKey(new Name(database, key));
  }

  /** Marks a key as changed, and returns whether it has waits. Thread-safe. */
  boolean touch(int database, Bytes key) {
    Name name = new Name(database, key);
    boolean waited = queues.containsKey(name);
    if (waited) {
      touched.add(name);
    }
    return waited;
  }

  /** Marks all keys as changed. Thread-safe. */
  void touchAll() {
    allTouched.set(true);
  }

  /** Has the next {@link #wake} look at the queue of {@code awaited}. */
  void stir(Awaited awaited) {
    stirred.add(queueOf(awaited));
  }

  private void stirQueues(Wait wait) {
    wait.awaited.forEach(this::stir);
  }

  /**
   * The waits to wake now. Looks only at queues that have changed, or whose keys have.
   *
   * @param available how many waits could be served
   */
  List<Wait> wake(ToLongFunction<Awaited> available, long nowNanos) {
    endTurns(nowNanos);
    if (allTouched.getAndSet(false)) {
      touched.addAll(queues.keySet());
    }
    for (Name name : List.copyOf(touched)) {
      touched.remove(name);
      stirred.addAll(queues.getOrDefault(name, Map.of()).keySet());
    }
    List<Wait> woken = wakeIn(stirred, available, nowNanos);
    // Clearing would take as long as the largest table that it has ever had.
    stirred = new LinkedHashSet<>();
    return woken;
  }

  /** The waits to wake in the queue of {@code awaited}; its changes are left to {@link #wake}. */
  List<Wait> wakeOnly(Awaited awaited, ToLongFunction<Awaited> available, long nowNanos) {
    return wakeIn(Set.of(queueOf(awaited)), available, nowNanos);
  }

  /**
   * The waits to wake for {@code push}, which is proposed but not applied yet. Their takes follow
   * it in the log. A take that finds nothing waits again.
   */
  List<Wait> wakeEarly(Push push, long nowNanos) {
    List<Wait> woken = new ArrayList<>();
    Name name = new Name(push.key().database(), push.key().name());
    // A stream has a queue for each consumer group.
    queues.getOrDefault(name, Map.of()).entrySet().stream()
        .filter(queue -> queue.getKey().kind() == push.kind())
        .limit(BACKLOG)
        .forEach(queue ->
            wakeInOrder(
                queue.getValue(),
                Math.min(push.elements(), BACKLOG),
                0,
                giveTurns(woken, nowNanos)));
    woken.forEach(wait -> wait.doubtful = !push.certain());
    return woken;
  }

  private Consumer<Wait> giveTurns(List<Wait> woken, long nowNanos) {
    return wait -> {
      wait.woken = true;
      turns.put(wait, nowNanos);
      woken.add(wait);
    };
  }

  private List<Wait> wakeIn(Set<Awaited> chosen, ToLongFunction<Awaited> available, long nowNanos) {
    List<Wait> woken = new ArrayList<>();
    Consumer<Wait> wake = giveTurns(woken, nowNanos);
    for (Awaited which : chosen) {
      Set<Place> queue = queues.getOrDefault(Name.of(which), Map.of()).get(which);
      if (queue != null && isEntry(which)) {
        wakeReaders(queue, available, wake);
      } else if (queue != null) {
        wakeTakers(queue, available.applyAsLong(which), wake);
      }
    }
    return woken;
  }

  /** If no entry follows an ID, none follows a later one, so the first miss ends the loop. */
  private static void wakeReaders(
      Set<Place> queue, ToLongFunction<Awaited> available, Consumer<Wait> wake) {
    Optional<StreamId> followed = Optional.empty();
    for (Place place : queue) {
      if (!place.call.woken) {
        if (followed.filter(place.after::equals).isEmpty()
            && available.applyAsLong(place.awaited) == 0) {
          return;
        }
        followed = Optional.of(place.after);
        wake.accept(place.call);
      }
    }
  }

  private void wakeTakers(Set<Place> queue, long available, Consumer<Wait> wake) {
    if (available < BACKLOG) {
      wakeInOrder(queue, available, 1, wake);
      return;
    }
    long left = available;
    for (Iterator<Place> places = queue.iterator(); left > 0 && places.hasNext(); ) {
      Wait wait = places.next().call;
      if (!wait.woken) {
        wake.accept(wait);
      }
      left -= turns.containsKey(wait) ? 1 : 0;
    }
  }

  /**
   * Wakes the oldest waits whose takes keep their order, one for each of the {@code elements}.
   *
   * @param claimed how many of them a wait takes that has its turn already
   */
  private void wakeInOrder(Set<Place> queue, long elements, int claimed, Consumer<Wait> wake) {
    long left = elements;
    Wait previous = null;
    for (Iterator<Place> places = queue.iterator(); left > 0 && places.hasNext(); ) {
      Wait wait = places.next().call;
      boolean hasTurn = turns.containsKey(wait);
      if (previous != null && !wait.staysBehind(previous) || hasTurn && !mayBeFollowed(wait)) {
        return;
      }
      if (hasTurn || !wait.woken) {
        previous = wait;
        left -= hasTurn ? claimed : 1;
      }
      if (!wait.woken) {
        wake.accept(wait);
      }
    }
  }

  /** Behind a take that finds nothing, a younger wait could get the next element. */
  private boolean mayBeFollowed(Wait wait) {
    return wait.owner.equals(self) && !wait.doubtful;
  }

  private void endTurns(long nowNanos) {
    for (var each = turns.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Wait, Long> turn = each.next();
      if (nowNanos - turn.getValue() < TURN_NANOS) {
        return;
      }
      stirQueues(turn.getKey());
      each.remove();
    }
  }
}
