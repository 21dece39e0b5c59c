package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.ChangedRows;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * A state machine: the deterministic part of one family of commands (records, trees, the cluster
 * map, ...). Several machines share a group; the kernel hands each its own commands.
 *
 * <p>{@link #apply} is called on the group's apply thread, in log order, on every replica, and
 * again after a restart for entries whose effect was not yet on disk (the kernel skips what is).
 * Its result and its changes depend on the command and on what the context's batch shows, on
 * nothing else: no clock, no randomness, no configuration, no map iteration order.
 */
public interface Machine {
  /** The ID of its {@link Family}, 1..251. */
  int family();

  /**
   * Applies one command. A condition that fails is a result, not an exception.
   *
   * @return the encoded result, at most 64 KiB
   * @throws CorruptEntryException when the command cannot be decoded: a fault, the node stops. Any
   *     other exception is a bug, for which the kernel undoes the command; so a machine keeps
   *     nothing of it outside the batch
   */
  Bytes apply(ApplyContext context, Bytes command);

  /**
   * Whether {@code result} says that the {@link EntryBudget} was exhausted. The command has then
   * changed nothing.
   */
  default boolean isCrowded(Bytes result) {
    return false;
  }

  /**
   * Whether {@code result} says that {@code command} was refused. Then it has changed nothing, and
   * its transaction or atomic bundle is rolled back.
   */
  default boolean isRefusal(Bytes command, Bytes result) {
    return false;
  }

  /**
   * Whether a key in the form of a {@link io.raftwood.raft.RetryKey} is one on this family's
   * commands. Only for a family whose clients cannot choose such keys themselves.
   */
  default boolean takesRetryKeys() {
    return false;
  }

  /**
   * Whether its work counts against the node's working memory. A machine that the node itself
   * depends on says no, and never waits behind heavy requests.
   */
  default boolean isMetered() {
    return true;
  }

  /** Whether the node must stop when {@link #apply} throws, instead of undoing the command. */
  default boolean failsFatally() {
    return false;
  }

  /**
   * Takes note that the entry that is being applied has raised the group to the {@link
   * FeatureLevel} of {@code context}. Deterministic, as {@link #apply}.
   *
   * @param before the level until then
   */
  default void raised(ApplyContext context, int before) {}

  /**
   * Takes note that the group has the ownership of {@code context} from now on: it prepares a
   * split, has given that up, is one half of it, or follows a change of the slot rule.
   * Deterministic, as {@link #apply}.
   */
  default void ownershipChanged(ApplyContext context, Ownership before) {}

  /**
   * Is shown the {@code rows} of all families that the entries after {@code fromIndex}, up to
   * {@code toIndex}, have changed, before any query sees them. For what a replica remembers to
   * answer queries: nothing at apply may depend on it. An installed snapshot leaves a gap.
   */
  default void committing(StorageView before, ChangedRows rows, long fromIndex, long toIndex) {}

  /**
   * Whether this family has done what the group's ownership asks for: it has removed the rows of
   * foreign slots, and has prepared for the cut if there is one. Until then the group neither
   * prepares a split nor splits. Deterministic, and called from any thread.
   */
  default boolean isSettled(StorageView view) {
    return true;
  }

  /**
   * The key of the row that {@code command} replaces, if that is one row and easily told. No more
   * than a hint: the store looks up what an entry's or a bundle's commands need before the first of
   * them is applied.
   *
   * @param level the group's {@link FeatureLevel}
   */
  default Optional<Bytes> replaces(Bytes command, int level) {
    return Optional.empty();
  }

  /** What reads the rows that {@code command} will need. Asked from any thread; may throw. */
  default Prefetch prefetch(Bytes command) {
    return Prefetch.NONE;
  }

  /**
   * A hash of what {@code payload}, a command or a transaction's query, does: by default its format
   * and tag. The leader expects those of one kind and size to take equally long. Asked from any
   * thread, and never at apply.
   *
   * @throws io.raftwood.bytes.MalformedBytesException when it cannot be decoded
   */
  default int kind(Bytes payload) {
    return payload.length() < 2 ? 0 : payload.at(0) << Byte.SIZE | payload.at(1);
  }

  /**
   * Whether {@code command} may add to what is stored. Asked before it enters the log, from any
   * thread, while disks are full: such a command is refused then, to leave space for deletes. Also
   * {@code true} for an undecodable command.
   */
  default boolean adds(Bytes command) {
    return true;
  }

  /**
   * The lowest {@link FeatureLevel} of a group that may have {@code command} in its log. Asked
   * before it enters the log, from any thread. Only a level above {@link
   * FeatureLevel#OLDEST_SERVED} needs to be told.
   */
  default int commandLevel(Bytes command) {
    return FeatureLevel.FIRST;
  }

  /**
   * The lowest {@link FeatureLevel} of a cluster whose nodes all read {@code query}. Asked before
   * it is sent, from any thread. Only a level above {@link FeatureLevel#OLDEST_SERVED} needs to be
   * told.
   */
  default int queryLevel(Bytes query) {
    return FeatureLevel.FIRST;
  }

  /**
   * Evaluates a query. Called from any thread, several at a time; changes nothing. All that the
   * context shows is of one position: a read of its view that a commit has overtaken throws, and
   * the query begins again. A query that is long to repeat asks for the view's {@link
   * io.raftwood.storage.StorageView#moment} first, which no commit disturbs.
   *
   * @return the encoded result
   * @throws io.raftwood.bytes.MalformedBytesException when the query cannot be decoded
   */
  Bytes query(QueryContext context, Bytes query);
}
