package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.AscendingLookups;
import java.util.Optional;

/**
 * Looks up members of a set or sorted set in the order of their places, which is the order in which
 * any other set lists them. Two sets of similar size are thereby merged.
 */
public final class MemberLookups implements AutoCloseable {
  private final long number;
  private final AscendingLookups rows;

  /** For about {@code expected} lookups in {@code set}. With 0 it opens no cursor. */
  public MemberLookups(FoundObject set, long expected) {
    this.number = set.row().number();
    long longest = Math.min(set.bytes().orElse(Long.MAX_VALUE), KvLimits.ELEMENT_BYTES_MAX);
    this.rows =
        set.size() <= expected * AscendingLookups.ROWS_PER_LOOKUP
            ? AscendingLookups.within(set.view(), ObjectKeys.elements(number, 0), longest)
            : AscendingLookups.oneByOne(set.view());
  }

  /** As {@link FoundObject#get}. */
  public Optional<Bytes> get(Bytes member) {
    return rows.get(ObjectKeys.element(number, member)).map(FieldRow::value);
  }

  @Override
  public void close() {
    rows.close();
  }
}
