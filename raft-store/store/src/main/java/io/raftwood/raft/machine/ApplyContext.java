package io.raftwood.raft.machine;

import io.raftwood.change.ChangeSink;
import io.raftwood.level.FeatureLevel;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageBatch;

/**
 * The context in which a state machine applies one command.
 *
 * @param batch the group's state with the effects of all earlier commands; changes go here
 * @param revision the group's revision after this command: +1 per applied command, never repeats;
 *     the mod-revision of every record that the command writes
 * @param clockMillis replicated time: milliseconds since 1970, never decreasing within a group
 * @param level the group's {@link FeatureLevel} at this command, the same on every replica
 * @param changes is told what the command changes, for watchers
 * @param budget what the commands of this log entry share
 * @param ownership the slots that the group serves at this command
 * @param limits how large the command may make a key
 * @param database the one whose rows {@code batch} shows
 */
public record ApplyContext(
    StorageBatch batch,
    long revision,
    long clockMillis,
    int level,
    ChangeSink changes,
    EntryBudget budget,
    Ownership ownership,
    KeyLimits limits,
    int database) {

  /** For a command on the whole group, which may write keys of any size. */
  public ApplyContext(
      StorageBatch batch,
      long revision,
      long clockMillis,
      int level,
      ChangeSink changes,
      EntryBudget budget,
      Ownership ownership) {
    this(batch, revision, clockMillis, level, changes, budget, ownership, KeyLimits.NONE, 0);
  }

  /** In a group that has never split. */
  public ApplyContext(
      StorageBatch batch,
      long revision,
      long clockMillis,
      int level,
      ChangeSink changes,
      EntryBudget budget) {
    this(batch, revision, clockMillis, level, changes, budget, Ownership.INITIAL);
  }

  /** For a command that is alone in its log entry. */
  public ApplyContext(
      StorageBatch batch, long revision, long clockMillis, int level, ChangeSink changes) {
    this(batch, revision, clockMillis, level, changes, new EntryBudget());
  }

  /** This context with another view of its batch. */
  public ApplyContext with(StorageBatch sameRows) {
    return new ApplyContext(
        sameRows, revision, clockMillis, level, changes, budget, ownership, limits, database);
  }

  /** This context with other limits. */
  public ApplyContext with(KeyLimits other) {
    return other.equals(limits)
        ? this
        : new ApplyContext(
            batch, revision, clockMillis, level, changes, budget, ownership, other, database);
  }

  /**
   * Marks rows and reported changes before the command's first change.
   *
   * @return takes back all that the command has done since
   */
  public Runnable savepoint() {
    Runnable rows = batch.savepoint();
    Runnable reported = changes.savepoint();
    return () -> {
      rows.run();
      reported.run();
    };
  }

  /** This context for changes that watchers must not see. */
  public ApplyContext unwatched() {
    return new ApplyContext(
        batch, revision, clockMillis, level, ChangeSink.NONE, budget, ownership, limits, database);
  }

  /** For a query on the state with this command's changes so far. */
  public QueryContext asQuery() {
    return new QueryContext(batch, QueryClock.ofEntry(clockMillis), level, ownership, database);
  }

  /** For a group without watchers. */
  public ApplyContext(StorageBatch batch, long revision, long clockMillis, int level) {
    this(batch, revision, clockMillis, level, ChangeSink.NONE);
  }

  /** In a group of the first level. */
  public ApplyContext(StorageBatch batch, long revision, long clockMillis) {
    this(batch, revision, clockMillis, FeatureLevel.FIRST);
  }
}
