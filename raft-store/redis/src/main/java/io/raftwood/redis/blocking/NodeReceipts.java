package io.raftwood.redis.blocking;

import io.raftwood.kv.KvGroups;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.slot.DatabaseKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The takes that this node has sent, until their receipts are gone. Serials are unique across
 * groups, since a split moves a receipt with its key. Thread-safe, except that {@link
 * #settleOverdue} needs the thread {@code blocking}.
 */
final class NodeReceipts {
  /** How long an outcome waits for a take to carry it. */
  static final Duration OVERDUE = Duration.ofMillis(50);

  /** The least time between two takes that carry outcomes to one group. */
  static final Duration CARRY_PAUSE = Duration.ofMillis(15);

  private static final int OUTCOMES_MAX = 2000;

  /** With more outcomes a take could be forwarded on its own, and overtake earlier ones. */
  private static final int CARRIED_MAX = 800;

  private final BlockingHost host;
  private final ReceiptOwner self;
  private final Executor thread;
  private final LongSupplier nanos;

  /** The unsettled takes, by serial. */
  private final NavigableMap<Long, Take> open = new TreeMap<>();

  /** Takes of which a copy may still be in flight, and has to be fenced off by the floor. */
  private final NavigableMap<Long, Take> inDoubt = new TreeMap<>();

  /** The groups with a settle command in flight. Confined to {@link #thread}. */
  private final Set<String> sending = new HashSet<>();

  /** When a take was last offered the outcomes of each group. */
  private final Map<String, Long> carriedNanos = new HashMap<>();

  private long nextSerial = 1;

  /** What to tell the group that has the {@code owned} keys at {@code slotEpoch}. */
  record Settlement(InternalCommand.Settle command, Predicate<DatabaseKey> owned, int slotEpoch) {}

  /** A sent take. If a split separates its keys, any of their groups may have its receipt. */
  private static final class Take {
    /** The keys whose groups have not been told the outcome yet. */
    private List<DatabaseKey> keys;

    private OptionalLong outcome = OptionalLong.empty();
    private long outcomeNanos;

    Take(List<DatabaseKey> keys) {
      this.keys = keys;
    }

    boolean concerns(Predicate<DatabaseKey> owned) {
      return keys.stream().anyMatch(owned);
    }

    /** Notes that the group of the {@code owned} keys was told; true if it was the last. */
    boolean told(Predicate<DatabaseKey> owned) {
      keys = keys.stream().filter(owned.negate()).toList();
      return keys.isEmpty();
    }
  }

  NodeReceipts(BlockingHost host, ReceiptOwner self, Executor thread, LongSupplier nanos) {
    this.host = host;
    this.self = self;
    this.thread = thread;
    this.nanos = nanos;
  }

  /**
   * The serial for a take. It ends with {@link #unused}, {@link #delivered} or {@link #putBack}.
   */
  synchronized long begin(List<DatabaseKey> keys) {
    open.put(nextSerial, new Take(keys));
    return nextSerial++;
  }

  /** A copy of the take has ended with an unknown outcome. */
  synchronized void doubt(long serial) {
    inDoubt.put(serial, new Take(open.get(serial).keys));
  }

  /** The take has left no receipt. */
  synchronized void unused(long serial) {
    open.remove(serial);
  }

  /** The client was sent the reply that the receipt of {@code revision} holds. */
  synchronized void delivered(long serial, long revision) {
    Take take = open.get(serial);
    take.outcome = OptionalLong.of(revision);
    take.outcomeNanos = nanos.getAsLong();
  }

  /** The client will not get what the take may have popped. */
  void putBack(long serial) {
    delivered(serial, 0);
    thread.execute(() -> settle(Duration.ZERO));
  }

  /** Whether the groups have been told all that is known. */
  synchronized boolean isSettled() {
    return open.isEmpty() && inDoubt.isEmpty();
  }

  /**
   * The outcomes for a take of {@code key} to carry. Unless {@link #settled} follows, they are sent
   * again.
   */
  Optional<Settlement> toCarry(DatabaseKey key) {
    int slotEpoch = host.groups().slotEpoch();
    return host.groups()
        .groupOf(key)
        .filter(group -> startsCarryPause(group.name()))
        .flatMap(group -> next(host.ownedBy(group), slotEpoch, Duration.ZERO))
        .filter(due -> due.command().outcomes().size() <= CARRIED_MAX);
  }

  private synchronized boolean startsCarryPause(String group) {
    long now = nanos.getAsLong();
    Long last = carriedNanos.get(group);
    boolean starts = last == null || now - last >= CARRY_PAUSE.toNanos();
    if (starts) {
      carriedNanos.put(group, now);
    }
    return starts;
  }

  /** Tells the groups the outcomes that no take has carried in time. */
  void settleOverdue() {
    settle(OVERDUE);
  }

  private void settle(Duration age) {
    int slotEpoch = host.groups().slotEpoch();
    for (KvGroups.Group group : host.groups().groups()) {
      if (!sending.contains(group.name())) {
        next(host.ownedBy(group), slotEpoch, age).ifPresent(due -> send(group, due));
      }
    }
  }

  /** After a failure, the outcomes are sent again at the next tick. */
  private void send(KvGroups.Group group, Settlement due) {
    sending.add(group.name());
    Invocation command = InternalCommand.SETTLE.with(due.command(), 0);
    var unused =
        host.write(group.slots().from(), due.slotEpoch(), command, thread)
            .whenCompleteAsync(
                (finished, failure) -> {
                  sending.remove(group.name());
                  if (failure == null && finished) {
                    settled(due);
                  }
                },
                thread);
  }

  /** Empty unless an outcome has this {@code age}, or a take has to be fenced off. */
  private synchronized Optional<Settlement> next(
      Predicate<DatabaseKey> owned, int slotEpoch, Duration age) {
    long dueNanos = nanos.getAsLong() - age.toNanos();
    boolean due = false;
    List<InternalCommand.Outcome> outcomes = new ArrayList<>();
    long floor = nextSerial;
    for (Map.Entry<Long, Take> entry : open.descendingMap().entrySet()) {
      Take take = entry.getValue();
      if (!take.concerns(owned)) {
        continue;
      }
      due |= take.outcome.isPresent() && take.outcomeNanos - dueNanos <= 0;
      if (take.outcome.isPresent() && outcomes.size() < OUTCOMES_MAX) {
        outcomes.add(new InternalCommand.Outcome(entry.getKey(), take.outcome.getAsLong()));
      } else {
        floor = entry.getKey();
      }
    }
    if (!due && inDoubt.headMap(floor).values().stream().noneMatch(take -> take.concerns(owned))) {
      return Optional.empty();
    }
    return Optional.of(
        new Settlement(new InternalCommand.Settle(self, floor, outcomes), owned, slotEpoch));
  }

  /** The group has done all of {@code settlement}. */
  void settled(Settlement settlement) {
    InternalCommand.Settle settle = settlement.command();
    Predicate<DatabaseKey> owned = settlement.owned();
    synchronized (this) {
      for (InternalCommand.Outcome outcome : settle.outcomes()) {
        open.computeIfPresent(outcome.serial(), (serial, take) -> take.told(owned) ? null : take);
      }
      inDoubt.headMap(settle.floor()).values().removeIf(take -> take.told(owned));
    }
    if (settle.outcomes().size() == OUTCOMES_MAX) {
      thread.execute(() -> settle(Duration.ZERO));
    }
  }
}
