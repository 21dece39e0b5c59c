package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.storage.StorageCursor;

/** A walk over members of a sorted set in the order of their scores. Begins before the first. */
public final class ScoredMembers implements AutoCloseable {
  private final ScoreRows rows;
  private final StorageCursor cursor;

  ScoredMembers(ScoreRows rows, StorageCursor cursor) {
    this.rows = rows;
    this.cursor = cursor;
  }

  /** Goes to the next member; false if there is none. */
  public boolean next() {
    return cursor.next();
  }

  public double score() {
    return ScoreValue.score(place());
  }

  Bytes place() {
    return rows.place(cursor.key());
  }

  public Bytes member() {
    return rows.member(cursor.key());
  }

  @Override
  public void close() {
    cursor.close();
  }
}
