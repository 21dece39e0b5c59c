package io.raftwood.raft.jraft;

import io.raftwood.raft.PeerId;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Waits until a learner has what its leader has, for it is about to count towards a majority.
 *
 * <p>In rounds, as the Raft thesis has it (4.2.1): in each the learner gets all that the log held
 * when the round began. Once that takes no longer than an election timeout, it is no burden. How
 * many entries it lacks would say nothing: a hundred may be gigabytes.
 */
final class CatchUp {
  /** Then whoever asked may decide anew. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final String group;
  private final Leader leader;
  private final Duration round;
  private final LongSupplier nanoClock;
  private final Consumer<Runnable> later;

  /** What the replica here knows. */
  interface Leader {
    boolean leads();

    long lastIndex();

    /** Whether {@code learner} has said that its log goes up to {@code index}; may wait. */
    boolean has(PeerId learner, long index);
  }

  /**
   * @param round the election timeout
   * @param later runs something some moments later, where it may wait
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

  /** One learner that is waited for. */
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
