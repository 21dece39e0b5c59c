package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import java.time.Duration;
import java.util.Optional;

/**
 * What a client asks for.
 *
 * @param filter what is watched
 * @param withValues whether values are wanted
 * @param start where it begins
 * @param cursor where it goes on; {@link WatchCursor#NOWHERE} unless it does
 * @param form how it is answered
 * @param patience how long one answer waits for a change; empty = the answer has no end
 */
record WatchSpec(
    ChangeFilter filter,
    boolean withValues,
    WatchScan.Start start,
    WatchCursor cursor,
    StreamFormat form,
    Optional<Duration> patience) {
  /** What its names take in memory: in the filter, in the selection and in the cursor. */
  long bytes() {
    return 2L * filter.name().length() + cursor.textBytesMax();
  }

  /** What cursors of a watch by {@code filter} are bound to. */
  static Bytes selection(ChangeFilter filter) {
    int kinds = filter.kinds().stream().map(ChangeKind::number).mapToInt(bit -> 1 << bit).sum();
    return new ByteWriter()
        .u8(kinds)
        .u8(filter.exact() ? 1 : 0)
        .sized(filter.table().orElse(Bytes.EMPTY))
        .raw(filter.name())
        .toBytes();
  }
}
