package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.raft.machine.QueryContext;
import java.util.Arrays;
import java.util.Optional;

/**
 * A read-only view of an existing string key, for other families. Its value is copied only by
 * {@link #value}.
 */
public final class FoundKey {
  private final RecordRow row;

  FoundKey(RecordRow row) {
    this.row = row;
  }

  /** The key {@code name}, unless it is absent or has expired. */
  public static Optional<FoundKey> find(QueryContext context, Bytes name) {
    return RecordLocation.find(context, RecordId.key(name))
        .filter(row -> row.liveAt(context.clock()))
        .map(FoundKey::new);
  }

  /** Like {@link #find}, but skips a large value: only a small one may be requested. */
  public static Optional<FoundKey> findWithoutValue(QueryContext context, Bytes name) {
    return RecordLocation.findWithoutValue(context, RecordId.key(name))
        .filter(row -> row.liveAt(context.clock()))
        .map(FoundKey::new);
  }

  /** The key's value; may be empty. */
  public Bytes value() {
    return row.value();
  }

  /** The value from {@code from} (inclusive) to {@code to} (exclusive). */
  public Bytes value(int from, int to) {
    return row.value(from, to);
  }

  /** Like {@link #value(int, int)}, but what lies beyond the end is zeros. */
  public static byte[] padded(Optional<FoundKey> key, int from, int to) {
    int length = key.map(FoundKey::length).orElse(0);
    byte[] part =
        from < length ? key.get().value(from, Math.min(to, length)).unsafeArray() : new byte[0];
    return part.length == to - from ? part : Arrays.copyOf(part, to - from);
  }

  public int length() {
    return row.valueLength();
  }

  /** The replicated time from which on it counts as absent; 0 = never. */
  public long expiryMillis() {
    return row.expiryMillis();
  }

  /** The group's revision at its last write. */
  public long modRevision() {
    return row.modRevision();
  }

  long version() {
    return row.version();
  }
}
