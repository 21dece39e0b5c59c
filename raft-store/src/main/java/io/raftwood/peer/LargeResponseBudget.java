package io.raftwood.peer;

import io.raftwood.bytes.Bytes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The long answers on one connection that have not left yet: else many who ask another node for
 * long values, which it has from here, fill this node's heap. Each connection has its own, so that
 * a node that does not read holds up no other. Thread-safe; never blocks.
 */
public final class LargeResponseBudget {
  /** Shorter ones do not count. */
  static final int LONG_BYTES = 64 << 10;

  /** Two of the longest values and what is sent around them: one leaves while the next is read. */
  static final int BYTES_MAX = 65 << 20;

  /** Further ones are refused at once. */
  static final int WAITING_MAX = 256;

  private final Queue<Turn> waiting = new ArrayDeque<>();
  private long held;
  private boolean turnTaken;

  /** Whoever waits for room, and whether it was given. */
  private record Turn(int bytes, CompletableFuture<Boolean> given) {}

  /** Whether an answer of {@code bytes} counts, so that {@link #left} has to be told of it. */
  public static boolean count(int bytes) {
    return bytes >= LONG_BYTES;
  }

  /** Takes room for an answer of {@code bytes}, if there is some and nobody waits for it. */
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

  /** What is longer than all may be must be the only one. */
  private boolean fits(int bytes) {
    return held == 0 || held + bytes <= BYTES_MAX;
  }

  /** Whether so much has not left that even the results of writes must be dropped. */
  public synchronized boolean isOverdrawn() {
    return held > 2L * BYTES_MAX;
  }

  /** Takes room for {@code reply}, which has to be sent, even if there is none. */
  public synchronized Bytes insist(Bytes reply) {
    if (count(reply.length())) {
      held += reply.length();
    }
    return reply;
  }

  /**
   * Waits for room for an answer of {@code bytes}: {@code true} once it is taken, and then {@link
   * #replied} has to be called; {@code false} if there was none for so long, or too many wait.
   * Completes on a thread that must not be held up.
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
        .whenComplete(
            (given, failure) -> {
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

  /** Here is the answer for which room of {@code expected} bytes was awaited. */
  public Bytes replied(int expected, Bytes reply) {
    insist(reply);
    endTurn(expected);
    next();
    return reply;
  }

  /** An answer of {@code bytes} that had room has left, or never will. */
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
      endTurn(next.get().bytes()); // It has just given up.
      next = beginTurn();
    }
  }

  /** One after another: whoever has room has yet to make the answer. */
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
