package io.raftwood.raft.machine;

import io.raftwood.level.FeatureLevel;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageView;

/**
 * The context in which a state machine evaluates a query. Rows and time are of one position.
 *
 * @param view the group's applied state
 * @param clock judges every expiry that the query meets
 * @param level the group's {@link FeatureLevel}. Should it be raised meanwhile, the query is run
 *     again
 * @param ownership the slots that the group serves; likewise
 * @param database the one whose rows {@code view} shows
 */
public record QueryContext(
    StorageView view, QueryClock clock, int level, Ownership ownership, int database) {
  /** For a query on the whole group. */
  public QueryContext(StorageView view, QueryClock clock, int level, Ownership ownership) {
    this(view, clock, level, ownership, 0);
  }

  /** In a group that has never split. */
  public QueryContext(StorageView view, QueryClock clock, int level) {
    this(view, clock, level, Ownership.INITIAL);
  }

  /** By the replicated time {@code clockMillis} alone. */
  public QueryContext(StorageView view, long clockMillis, int level) {
    this(view, new QueryClock(clockMillis, QueryClock.APPLIED_ONLY), level);
  }

  /** In a group of the first level. */
  public QueryContext(StorageView view, long clockMillis) {
    this(view, clockMillis, FeatureLevel.FIRST);
  }

  /** This context with another view of its rows. */
  public QueryContext with(StorageView sameRows) {
    return new QueryContext(sameRows, clock, level, ownership, database);
  }
}
