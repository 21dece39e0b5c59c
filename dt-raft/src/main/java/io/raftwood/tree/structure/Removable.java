package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.StorageCursor;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeLimits;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The first entries of a range, as many as one command may remove.
 *
 * @param entries by key, ascending
 * @param more whether the range has further entries
 */
public record Removable(SequencedMap<Bytes, EntryRow> entries, boolean more) {
  /** Charges the budget for what it reads, since a command that is refused has read it too. */
  public static Removable find(ApplyContext context, long tree, TreeCommand.DelRange command) {
    SequencedMap<Bytes, EntryRow> entries = new LinkedHashMap<>();
    long bytes = 0;
    try (StorageCursor cursor = context.batch().scan(TreeRowKeys.entries(tree, command.bounds()))) {
      while (cursor.next()) {
        if (entries.size() == command.limit() || bytes >= TreeLimits.DELETE_BYTES_MAX) {
          return new Removable(entries, true);
        }
        Bytes key = TreeRowKeys.keyOf(cursor.key());
        EntryRow entry = EntryRow.decode(cursor.value());
        int length = key.length() + entry.value().length();
        context.budget().takeRangeRow(length);
        bytes += length;
        entries.put(key, entry);
      }
    }
    return new Removable(entries, false);
  }
}
