package io.raftwood.redis.blocking;

import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/** The takes that this node has sent to one group, until their receipts are gone. Thread-safe. */
final class NodeReceipts {
  private static final int OUTCOMES_MAX = 2000;

  private final BlockingHost host;
  private final ReceiptOwner self;
  private final int slot;
  private final Executor thread;

  /** By serial; empty until the outcome is known. */
  private final NavigableMap<Long, OptionalLong> open = new TreeMap<>();

  private long nextSerial = 1;
  private long floor;

  /** The highest serial of which a copy may still be on its way, and has to be fenced off. */
  private long inDoubt = -1;

  private boolean sending;

  /** For the group that owns {@code slot}. */
  NodeReceipts(BlockingHost host, ReceiptOwner self, int slot, Executor thread) {
    this.host = host;
    this.self = self;
    this.slot = slot;
    this.thread = thread;
  }

  /**
   * The serial for a take. It ends with {@link #unused}, {@link #delivered} or {@link #putBack}.
   */
  synchronized long begin() {
    open.put(nextSerial, OptionalLong.empty());
    return nextSerial++;
  }

  /** A copy of the take has ended with an unknown outcome. */
  synchronized void doubt(long serial) {
    inDoubt = Math.max(inDoubt, serial);
  }

  /** The take has left no receipt. */
  synchronized void unused(long serial) {
    open.remove(serial);
  }

  /** The client was sent the reply that the receipt of {@code revision} holds. */
  synchronized void delivered(long serial, long revision) {
    open.put(serial, OptionalLong.of(revision));
  }

  /** The client will not get what the take may have popped. */
  void putBack(long serial) {
    delivered(serial, 0);
    thread.execute(this::settle);
  }

  /** Whether the group has been told all that is known. */
  synchronized boolean isSettled() {
    return open.isEmpty() && floor > inDoubt;
  }

  /** Tells the group the outcomes that are known, if there are any. */
  void settle() {
    next()
        .ifPresent(
            settle -> {
              var unused =
                  host.write(slot, InternalCommand.SETTLE.with(settle, 0), thread)
                      .whenCompleteAsync((finished, failure) -> answered(settle, finished), thread);
            });
  }

  private synchronized Optional<InternalCommand.Settle> next() {
    if (sending) {
      return Optional.empty();
    }
    List<InternalCommand.Outcome> outcomes = new ArrayList<>();
    long newFloor = nextSerial;
    for (Map.Entry<Long, OptionalLong> take : open.descendingMap().entrySet()) {
      if (take.getValue().isPresent() && outcomes.size() < OUTCOMES_MAX) {
        outcomes.add(new InternalCommand.Outcome(take.getKey(), take.getValue().getAsLong()));
      } else {
        newFloor = take.getKey();
      }
    }
    sending = !outcomes.isEmpty() || floor <= inDoubt && floor < newFloor;
    return sending
        ? Optional.of(new InternalCommand.Settle(self, newFloor, outcomes))
        : Optional.empty();
  }

  /** What has failed, which leaves {@code finished} null, is sent again at the next tick. */
  private void answered(InternalCommand.Settle settle, Boolean finished) {
    synchronized (this) {
      sending = false;
      if (!Boolean.TRUE.equals(finished)) {
        return;
      }
      settle.outcomes().forEach(outcome -> open.remove(outcome.serial()));
      floor = settle.floor();
    }
    if (settle.outcomes().size() == OUTCOMES_MAX) {
      settle();
    }
  }
}
