package io.raftwood.raft;

import io.raftwood.change.KeyListener;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.slot.Ownership;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * This node's replica of one group: the port through which commands enter the log and queries reach
 * applied state. Thread-safe; no method blocks.
 *
 * <p>Futures fail with a {@link ReplicationException} only.
 */
public interface RaftGroup {
  String group();

  /**
   * Whether this replica leads, as far as it knows. Checking first avoids the cost of a {@link
   * NotLeaderException}.
   */
  boolean leads();

  /** The node that leads the group, or is about to, as far as this replica knows. */
  Optional<String> leader();

  /** The group's {@link FeatureLevel} as far as it is applied here. */
  default int level() {
    return FeatureLevel.FIRST;
  }

  /** The slots that the group serves, as far as it is applied here. */
  default Ownership ownership() {
    return Ownership.INITIAL;
  }

  /**
   * Proposes a command. The future completes, on the apply thread, once the command is committed
   * and applied here; do nothing slow in it.
   *
   * <p>Fails with {@link NotLeaderException}, {@link OverloadedException}, {@link
   * DiskFullException}, {@link LevelTooLowException} (nothing was proposed) or {@link
   * OutcomeUnknownException} (it was; also when the deadline passes after that).
   */
  default CompletableFuture<Committed> propose(Command command, Deadline deadline) {
    return propose(command, deadline, Duration.ZERO);
  }

  /**
   * As the other {@code propose}, but waits up to {@code grace} beyond the deadline if this replica
   * has begun to apply the command by then.
   */
  CompletableFuture<Committed> propose(Command command, Deadline deadline, Duration grace);

  /**
   * Holds the next entry back for a moment, until the result is ended: the commands that are
   * proposed meanwhile keep their order, and are to share it.
   */
  default Gather gather() {
    return new Gather(() -> false, () -> {});
  }

  /**
   * See {@link #gather}.
   *
   * @param hasCommand whether one has been proposed since it began
   * @param end to be run once, on any thread
   */
  record Gather(BooleanSupplier hasCommand, Runnable end) {}

  /** See {@link io.raftwood.change.ChangeRing#reportKeysTo}. */
  default void reportKeysTo(KeyListener listener) {}

  /**
   * Evaluates a query. With {@link ReadConsistency#LOCAL}, and with {@code LEASE} while the lease
   * holds, it runs on the calling thread; else on {@code executor} once a read index is reached.
   * That must have threads of its own: read indexes arrive on network threads. A query that has to
   * wait for memory or a slow disk completes on {@code executor} too, and later ones may pass it.
   *
   * <p>Only the leader serves {@code LEASE}: others fail with {@link NotLeaderException}. Any voter
   * serves {@code LINEARIZABLE}. Fails with {@link GroupUnavailableException} when no quorum
   * replies before the deadline.
   *
   * <p>A leader that meets a record which has expired by its clock first commits an entry that
   * moves the time, and runs the query on {@code executor}. A follower cannot; it says so in {@link
   * QueryResult#consistency}.
   */
  CompletableFuture<QueryResult> query(
      Query query, ReadConsistency consistency, Deadline deadline, Executor executor);

  /** Whether the group has a leader, but its entries and reads may be waiting behind heavy ones. */
  default boolean isOverloaded() {
    return false;
  }

  /** Whether this leader expects {@code command} to take so long that it gets an entry alone. */
  default boolean fillsTurn(Command command) {
    return false;
  }

  ReplicaStatus status();
}
