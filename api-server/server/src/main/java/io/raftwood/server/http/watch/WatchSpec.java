package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.kv.redis.DatabaseSet;
import java.time.Duration;
import java.util.Optional;

/**
 * The parameters of a watch.
 *
 * @param filter what is watched
 * @param start where the watch begins
 * @param cursor where it resumes; {@link WatchCursor#NOWHERE} for a new watch
 * @param form the format of a streamed response
 * @param patience how long a long poll waits for a change; empty = stream
 */
record WatchSpec(
    ChangeFilter filter,
    boolean withValues,
    WatchScan.Start start,
    WatchCursor cursor,
    StreamFormat form,
    Optional<Duration> patience) {
  /** The memory of the request's names: in the filter, in the selection and in the cursor. */
  long bytes() {
    return 2L * filter.name().length() + cursor.textBytesMax();
  }

  /** The databases whose changes the filter takes. */
  DatabaseSet databases() {
    return filter.kinds().contains(ChangeKind.OBJECT)
        ? filter.table().map(table -> DatabaseSet.of(table.at(0))).orElse(DatabaseSet.ALL)
        : DatabaseSet.of(filter.database());
  }

  /** Whether a pin can place what is watched. */
  boolean isPinnable() {
    return filter.database() != 0 && !filter.kinds().contains(ChangeKind.CACHE);
  }

  /** What cursors of a watch by {@code filter} are bound to. */
  static Bytes selection(ChangeFilter filter) {
    int kinds = filter.kinds().stream().map(ChangeKind::number).mapToInt(bit -> 1 << bit).sum();
    return new ByteWriter()
        .u8(kinds)
        .u8(filter.database() << 1 | (filter.exact() ? 1 : 0))
        .sized(filter.table().orElse(Bytes.EMPTY))
        .raw(filter.name())
        .toBytes();
  }
}
