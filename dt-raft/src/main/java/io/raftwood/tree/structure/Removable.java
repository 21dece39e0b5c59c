package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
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
 * @param full whether the command's own limits leave those out, and not its log entry's budget
 */
public record Removable(SequencedMap<Bytes, EntryRow> entries, boolean more, boolean full) {
  /** Charges the budget for what it reads, since a command that is refused has read it too. */
  public static Removable find(ApplyContext context, long tree, TreeCommand.DelRange command) {
    EntryBudget budget = context.budget();
    SequencedMap<Bytes, EntryRow> entries = new LinkedHashMap<>();
    long bytes = 0;
    try (StorageCursor cursor = context.batch().scan(TreeRowKeys.entries(tree, command.bounds()))) {
      while (cursor.next()) {
        boolean full = entries.size() == command.limit() || bytes >= TreeLimits.DELETE_BYTES_MAX;
        if (full || !budget.takeRemoved(1)) {
          return new Removable(entries, true, full);
        }
        Bytes key = TreeRowKeys.keyOf(cursor.key());
        EntryRow entry = EntryRow.decode(cursor.value());
        int length = key.length() + entry.value().length();
        budget.takeRemovedBytes(length);
        bytes += length;
        entries.put(key, entry);
      }
    }
    return new Removable(entries, false, false);
  }
}
