package io.raftwood.peer;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryPlan;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A connection's memory budget for large replies that are not yet sent. Without it, many clients
 * that read large values through another node could fill this node's heap. Each connection has its
 * own, so that a node that does not read holds up no other. Thread-safe; never blocks.
 */
public final class LargeResponseBudget {
  /** Smaller replies do not count. */
  static final int LONG_BYTES = 64 << 10;

  static final int BYTES_MAX = Math.toIntExact(MemoryPlan.SENT_RESPONSES.bytes());

  /** Further waiters are refused at once. */
  static final int WAITING_MAX = 256;

  private final Queue<Turn> waiting = new ArrayDeque<>();
  private long held;
  private boolean turnTaken;

  /** A waiter for budget, and whether it was granted. */
  private record Turn(int bytes, CompletableFuture<Boolean> given) {}

  /** Whether a reply of {@code bytes} counts, so that {@link #left} has to be told of it. */
  public static boolean count(int bytes) {
    return bytes >= LONG_BYTES;
  }

  /** Reserves budget for a reply of {@code bytes}, if it fits and there are no waiters. */
  public synchronized boolean take(int bytes) {
    if (!count(bytes)) {
      return true;
    }
    if (!waiting.isEmpty() || !fits(bytes)) {
      return false;
    }
    held += bytes;
    return true;
  }

  /** A reply larger than the whole budget fits only when nothing else is held. */
  private boolean fits(int bytes) {
    return held == 0 || held + bytes <= BYTES_MAX;
  }

  /** Whether so much is unsent that even the results of writes must be dropped. */
  public synchronized boolean isOverdrawn() {
    return held > 2L * BYTES_MAX;
  }

  /** Charges {@code reply}, which has to be sent, even if that exceeds the budget. */
  public synchronized Bytes insist(Bytes reply) {
    if (count(reply.length())) {
      held += reply.length();
    }
    return reply;
  }

  /**
   * Waits for budget for a reply of {@code bytes}: {@code true} once it is reserved, and then
   * {@link #replied} must be called; {@code false} on timeout or if too many wait. Completes on a
   * thread that must not block.
   */
  public CompletableFuture<Boolean> await(int bytes, Duration patience) {
    Turn turn = new Turn(bytes, new CompletableFuture<>());
    synchronized (this) {
      if (waiting.size() == WAITING_MAX) {
        return CompletableFuture.completedFuture(false);
      }
      waiting.add(turn);
    }
    next();
    return turn.given()
        .completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((given, failure) -> {
          if (!given) {
            giveUp(turn);
          }
        });
  }

  private void giveUp(Turn turn) {
    synchronized (this) {
      waiting.remove(turn);
    }
    next();
  }

  /** Replaces the reservation of {@code expected} bytes by the actual size of {@code reply}. */
  public Bytes replied(int expected, Bytes reply) {
    insist(reply);
    endTurn(expected);
    next();
    return reply;
  }

  /** Releases the budget of a reply of {@code bytes} that was sent or dropped. */
  public void left(int bytes) {
    if (count(bytes)) {
      release(bytes);
      next();
    }
  }

  private synchronized void release(int bytes) {
    held -= bytes;
  }

  private void next() {
    Optional<Turn> next = beginTurn();
    while (next.isPresent() && !next.get().given().complete(true)) {
      endTurn(next.get().bytes()); // That waiter has just timed out.
      next = beginTurn();
    }
  }

  /** Grants one waiter at a time, because it has yet to build its reply. */
  private synchronized Optional<Turn> beginTurn() {
    if (turnTaken || waiting.isEmpty() || !fits(waiting.element().bytes())) {
      return Optional.empty();
    }
    turnTaken = true;
    held += waiting.element().bytes();
    return Optional.of(waiting.remove());
  }

  private synchronized void endTurn(int bytes) {
    turnTaken = false;
    held -= bytes;
  }
}
