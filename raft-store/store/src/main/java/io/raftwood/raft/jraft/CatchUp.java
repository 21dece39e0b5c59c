package io.raftwood.raft.jraft;

import io.raftwood.raft.PeerId;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The catch-up of a learner that is about to become a voter.
 *
 * <p>It runs in rounds, as in the Raft thesis (4.2.1): in each the learner gets all that the log
 * held when the round began. It has caught up once a round takes at most an election timeout. The
 * number of missing entries would say nothing: a hundred may be gigabytes.
 */
final class CatchUp {
  /** The timeout of a catch-up; the caller may then retry. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final String group;
  private final Leader leader;
  private final Duration round;
  private final LongSupplier nanoClock;
  private final Consumer<Runnable> later;

  interface Leader {
    boolean leads();

    long lastIndex();

    /** Whether {@code learner} has acknowledged the log up to {@code index}; may block. */
    boolean has(PeerId learner, long index);
  }

  /**
   * @param round the election timeout
   * @param later runs a task after a short delay, on a thread that may block
   */
  CatchUp(
      String group,
      Leader leader,
      Duration round,
      LongSupplier nanoClock,
      Consumer<Runnable> later) {
    this.group = group;
    this.leader = leader;
    this.round = round;
    this.nanoClock = nanoClock;
    this.later = later;
  }

  /** Completes when {@code learner} has caught up; fails if it does not, or nobody leads here. */
  CompletableFuture<Void> of(PeerId learner) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    later.accept(new Watch(learner, done)::look);
    return done;
  }

  private final class Watch {
    private final PeerId learner;
    private final CompletableFuture<Void> done;
    private final long startNanos = nanoClock.getAsLong();
    private long roundNanos;
    private long target;

    Watch(PeerId learner, CompletableFuture<Void> done) {
      this.learner = learner;
      this.done = done;
      begin();
    }

    private void begin() {
      roundNanos = nanoClock.getAsLong();
      target = leader.lastIndex();
    }

    void look() {
      long now = nanoClock.getAsLong();
      if (!leader.leads()) {
        fail("this replica is no longer the leader");
      } else if (!leader.has(learner, target)) {
        if (now - startNanos > PATIENCE.toNanos()) {
          fail(learner + " has not caught up yet");
        } else {
          later.accept(this::look);
        }
      } else if (now - roundNanos <= round.toNanos()) {
        done.complete(null);
      } else {
        begin();
        later.accept(this::look);
      }
    }

    private void fail(String reason) {
      done.completeExceptionally(new GroupUnavailableException(group + ": " + reason));
    }
  }
}
