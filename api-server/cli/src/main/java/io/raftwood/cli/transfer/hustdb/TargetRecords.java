package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.command.Plural;
import io.raftwood.cli.transfer.cluster.DatabaseRoom;
import io.raftwood.cli.transfer.cluster.ImportRule;
import io.raftwood.cli.transfer.cluster.ImportSink;
import io.raftwood.cli.transfer.cluster.RecordDeletes;
import io.raftwood.cli.transfer.cluster.TargetKeys;
import io.raftwood.cli.transfer.hustdb.Entry.Role;
import io.raftwood.cli.transfer.hustdb.Entry.Stamp;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The import's writes to Raftwood. None replaces or deletes what a client has written: a record is
 * deleted only at its known version, and written only where there is none. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
final class TargetRecords {
  private final CommandSession session;
  private final Ledger ledger;
  private final Gaps gaps;
  private final DatabaseRoom room;
  private long written;
  private long deleted;

  /** A record to store, and what it replaces. */
  record Write(Optional<Stamp> before, RecordItem item, Stamp after) {}

  TargetRecords(CommandSession session, Ledger ledger, Gaps gaps) {
    this.session = session;
    this.ledger = ledger;
    this.gaps = gaps;
    this.room = new DatabaseRoom(session, new TargetKeys(session));
  }

  /** The failure of a run that has found {@code what} clients have written. */
  CommandFailedException writtenByClients(String what) {
    return CommandFailedException.advised(
        ExitCode.FAILED,
        "database " + ledger.database() + " has changes that this import has not made: " + what,
        "it imports only into a database that clients do not write yet,"
            + " with the same --state for each run");
  }

  void delete(List<Stamp> records) {
    remove(records);
    deleted += records.size();
  }

  private void remove(List<Stamp> records) {
    if (records.isEmpty()) {
      return;
    }
    ledger.note(records.stream().map(stamp -> stamp.as(Role.PENDING)));
    List<RecordId> changed =
        new RecordDeletes(session, ledger.database())
            .ifUnchanged(records.stream().collect(Collectors.toMap(Stamp::id, Stamp::version)));
    if (!changed.isEmpty()) {
      throw writtenByClients(PrintableBytes.escaped(Omissions.nameOf(changed.getFirst())));
    }
    ledger.note(records.stream().map(stamp -> stamp.as(Role.GONE)));
  }

  void write(List<Write> writes) {
    if (writes.isEmpty()) {
      return;
    }
    requireRoom(writes);
    remove(writes.stream().flatMap(write -> write.before.stream()).toList());
    ledger.note(writes.stream().map(write -> write.after.as(Role.PENDING)));
    ImportSink sink = new ImportSink(session, ImportRule.KEEP, /* redisAlone= */ false);
    writes.forEach(write -> sink.record(ledger.database(), write.item));
    sink.flush();
    written += sink.counts().written();
    gaps.addAll(sink.gaps().list());
    if (sink.counts().kept() > 0) {
      throw writtenByClients(
          Plural.of(sink.counts().kept(), "record") + " that appeared during this run");
    }
    if (sink.counts().refused() == 0) {
      ledger.note(writes.stream().map(Write::after));
    }
  }

  /** Eviction would take what has just been copied. The final run notices if it has after all. */
  private void requireRoom(List<Write> writes) {
    room.take(
        ledger.database(),
        writes.stream()
            .filter(write -> write.before.isEmpty())
            .mapToLong(
                write -> DatabaseRoom.bytes(ImportItem.of(ledger.database(), write.item), true))
            .sum());
  }

  String summary() {
    return written + " written, " + deleted + " deleted";
  }
}
