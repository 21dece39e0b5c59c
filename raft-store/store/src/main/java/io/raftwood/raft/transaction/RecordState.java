package io.raftwood.raft.transaction;

import io.raftwood.bytes.Bytes;

/**
 * A record as the conditions of transactions see it.
 *
 * @param version as clients see it, 1 or more; 0 only in {@link #OTHER_TYPE}
 * @param revision of its last write
 * @param value as clients see it; empty if the query was not for it
 */
public record RecordState(long version, long revision, Bytes value) {
  /** Something of another type has the name. It exists, but has neither version nor value. */
  public static final RecordState OTHER_TYPE = new RecordState(0, Bytes.EMPTY);

  /** The state of something whose version is its revision. */
  public RecordState(long version, Bytes value) {
    this(version, version, value);
  }
}
