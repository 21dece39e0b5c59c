package io.raftwood.redis.blocking;

import io.raftwood.kv.KvGroups;
import io.raftwood.raft.DatabaseKey;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * The takes that this node has sent, until their receipts are gone. Serials are unique across
 * groups, since a split moves a receipt with its key. Thread-safe.
 */
final class NodeReceipts {
  private static final int OUTCOMES_MAX = 2000;

  private final BlockingHost host;
  private final ReceiptOwner self;
  private final Executor thread;

  /** The unsettled takes, by serial. */
  private final NavigableMap<Long, Take> open = new TreeMap<>();

  /** Takes of which a copy may still be in flight, and has to be fenced off by the floor. */
  private final NavigableMap<Long, Take> inDoubt = new TreeMap<>();

  /** The groups with a settle command in flight. */
  private final Set<String> sending = new HashSet<>();

  private long nextSerial = 1;

  /** A sent take. If a split separates its keys, any of their groups may have its receipt. */
  private static final class Take {
    /** The keys whose groups have not been told the outcome yet. */
    private List<DatabaseKey> keys;

    private OptionalLong outcome = OptionalLong.empty();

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

  NodeReceipts(BlockingHost host, ReceiptOwner self, Executor thread) {
    this.host = host;
    this.self = self;
    this.thread = thread;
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
    open.get(serial).outcome = OptionalLong.of(revision);
  }

  /** The client will not get what the take may have popped. */
  void putBack(long serial) {
    delivered(serial, 0);
    thread.execute(this::settle);
  }

  /** Whether the groups have been told all that is known. */
  synchronized boolean isSettled() {
    return open.isEmpty() && inDoubt.isEmpty();
  }

  /** Tells the groups the outcomes that are known, if there are any. */
  void settle() {
    if (!isSettled()) {
      int slotEpoch = host.groups().slotEpoch();
      host.groups().groups().forEach(group -> settle(group, slotEpoch));
    }
  }

  private void settle(KvGroups.Group group, int slotEpoch) {
    Predicate<DatabaseKey> owned = host.ownedBy(group);
    next(group.name(), owned)
        .ifPresent(
            settle -> {
              var unused =
                  host.write(
                          group.slots().from(),
                          slotEpoch,
                          InternalCommand.SETTLE.with(settle, 0),
                          thread)
                      .whenCompleteAsync(
                          (finished, failure) -> replied(group.name(), owned, settle, finished),
                          thread);
            });
  }

  private synchronized Optional<InternalCommand.Settle> next(
      String group, Predicate<DatabaseKey> owned) {
    if (sending.contains(group)) {
      return Optional.empty();
    }
    List<InternalCommand.Outcome> outcomes = new ArrayList<>();
    long floor = nextSerial;
    for (Map.Entry<Long, Take> entry : open.descendingMap().entrySet()) {
      Take take = entry.getValue();
      if (!take.concerns(owned)) {
        continue;
      }
      if (take.outcome.isPresent() && outcomes.size() < OUTCOMES_MAX) {
        outcomes.add(new InternalCommand.Outcome(entry.getKey(), take.outcome.getAsLong()));
      } else {
        floor = entry.getKey();
      }
    }
    if (outcomes.isEmpty()
        && inDoubt.headMap(floor).values().stream().noneMatch(take -> take.concerns(owned))) {
      return Optional.empty();
    }
    sending.add(group);
    return Optional.of(new InternalCommand.Settle(self, floor, outcomes));
  }

  /** {@code finished} is null after a failure; the command is then resent at the next tick. */
  private void replied(
      String group, Predicate<DatabaseKey> owned, InternalCommand.Settle settle, Boolean finished) {
    synchronized (this) {
      sending.remove(group);
      if (!Boolean.TRUE.equals(finished)) {
        return;
      }
      for (InternalCommand.Outcome outcome : settle.outcomes()) {
        open.computeIfPresent(outcome.serial(), (serial, take) -> take.told(owned) ? null : take);
      }
      inDoubt.headMap(settle.floor()).values().removeIf(take -> take.told(owned));
    }
    if (settle.outcomes().size() == OUTCOMES_MAX) {
      settle();
    }
  }
}
