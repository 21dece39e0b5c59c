package io.raftwood.cli.transfer.follow;

import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.ProgressLine;
import io.raftwood.cli.transfer.follow.changes.ChangeApplier;
import io.raftwood.cli.transfer.follow.changes.ChangeLog;
import io.raftwood.cli.transfer.follow.changes.ClusterCalls;
import io.raftwood.cli.transfer.follow.changes.FollowLag;
import io.raftwood.cli.transfer.follow.changes.GroupCheckpoints;
import io.raftwood.cli.transfer.follow.changes.StreamPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Applies changes as they arrive, until it is asked to finish and has caught up. Not thread-safe.
 */
final class FollowLoop {
  private static final long IDLE_NANOS = 10_000_000;
  private static final long SECOND_NANOS = 1_000_000_000;

  private final FollowState state;
  private final ChangeLog log;
  private final ChangeReceiver receiver;
  private final Supplier<ChangeApplier> appliers;
  private final ProgressLine line;
  private final Duration timeout;
  private final FollowLag lag;
  private Optional<ChangeApplier> applier = Optional.empty();
  private OptionalLong goal = OptionalLong.empty();
  private boolean finishing;
  private long savedNanos = System.nanoTime();
  private long progressNanos = System.nanoTime();

  /** Once it is finishing, it gives up after {@code timeout} without progress. */
  FollowLoop(
      FollowState state,
      ChangeLog log,
      ChangeReceiver receiver,
      Supplier<ChangeApplier> appliers,
      FollowLag lag,
      ProgressLine line,
      Duration timeout) {
    this.state = state;
    this.log = log;
    this.receiver = receiver;
    this.appliers = appliers;
    this.lag = lag;
    this.line = line;
    this.timeout = timeout;
  }

  void run(BooleanSupplier askedToFinish) throws IOException {
    finishing = false;
    goal = OptionalLong.empty();
    while (applier.isEmpty() || state.position().offset() < goal.orElse(Long.MAX_VALUE)) {
      OptionalLong divergence = receiver.check();
      if (!finishing && askedToFinish.getAsBoolean()) {
        finishing = true;
        progressNanos = System.nanoTime();
      }
      if (finishing && goal.isEmpty()) {
        goal = receiver.sourceOffset();
      }
      try {
        step(divergence);
      } catch (CommandFailedException e) {
        recover(e);
      }
    }
  }

  /** Waits until the log has all that the source has now, and returns that offset. */
  long awaitSource() {
    progressNanos = System.nanoTime();
    OptionalLong end = receiver.sourceOffset();
    while (log.end() < end.orElse(Long.MAX_VALUE)) {
      if (receiver.check().isPresent() || isOverdue()) {
        throw lastChangesMissing();
      }
      TransferProgress.pause(IDLE_NANOS);
      end = end.isPresent() ? end : receiver.sourceOffset();
    }
    return end.orElseThrow();
  }

  private CommandFailedException lastChangesMissing() {
    return new CommandFailedException(
        ExitCode.UNAVAILABLE, "the last changes do not arrive. " + receiver.outage());
  }

  private void step(OptionalLong divergence) throws IOException {
    boolean advanced = round();
    if (!advanced && divergence.isPresent()) {
      rewindTo(divergence.getAsLong());
    }
    if (advanced || !finishing) {
      progressNanos = System.nanoTime();
    } else if (isOverdue()) {
      throw lastChangesMissing();
    }
    String outage = receiver.outage();
    show(outage.isEmpty() ? "" : "; waiting for the source: " + outage);
    TransferProgress.pause(advanced ? 0 : IDLE_NANOS);
  }

  /**
   * A deposed master goes on sending pings and Sentinel's messages, which can be dropped. The whole
   * log has been applied, so the checkpoints tell if there was more, and no late request can add to
   * it.
   */
  private void rewindTo(long shared) throws IOException {
    long lastWrite = applier.orElseThrow().checkpoints().lastWrite();
    if (Math.max(Math.max(state.snapshotOffset(), state.librariesOffset()), lastWrite) > shared) {
      throw GroupCheckpoints.mustStartOver(
          "the cluster has changes after offset "
              + shared
              + " that Redis has lost in a failover or restart");
    }
    // In this order, a run after a crash finds the same divergence, or none.
    state.save();
    log.dropBefore(state.position().offset());
    log.restartAt(shared);
    // A new master selects a database before its first write.
    state.advanceTo(new StreamPosition(shared, 0));
    state.save();
    lag.reset();
    goal = OptionalLong.empty();
    receiver.start(Optional.empty());
  }

  /** Returns whether the log had a complete change to apply. */
  boolean round() throws IOException {
    applier = Optional.of(applier.orElseGet(appliers));
    StreamPosition start = state.position();
    state.advanceTo(applier.get().round(log, start));
    boolean advanced = !state.position().equals(start);
    if (advanced && System.nanoTime() - savedNanos > SECOND_NANOS) {
      state.save();
      log.dropBefore(state.position().offset());
      savedNanos = System.nanoTime();
    }
    return advanced;
  }

  /** A new applier reads from the checkpoints what has become of the failed round. */
  private void recover(CommandFailedException e) {
    boolean split = e.token().equals(ClusterCalls.CROSS_SLOT);
    if (!(split || ClusterCalls.isTransient(e)) || (split || finishing) && isOverdue()) {
      throw e;
    }
    applier = Optional.empty();
    show("; waiting for the cluster: " + e.reason().lines().findFirst().orElse(""));
    TransferProgress.pause(SECOND_NANOS / 4);
  }

  private boolean isOverdue() {
    return System.nanoTime() - progressNanos > timeout.toNanos();
  }

  private void show(String remark) {
    String behind = lag.describe(state.position().offset(), log.end(), System.nanoTime());
    line.show(() -> (finishing ? "finishing: " : "following: ") + behind + remark);
  }
}
