package io.raftwood.backup;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A group of records in memory with the real machines. Confined to the test's thread. */
final class RestoredGroup {
  static final RecordArchive ARCHIVE = new RecordArchive();

  final InMemoryTablet tablet = new InMemoryTablet("data-0");
  long clockMillis = 1_700_000_000_000L;
  private final EntryApplier applier =
      new EntryApplier(List.of(new KvMachine(), new RestoreMachine(List.of(ARCHIVE))));
  private long index;

  KvResult apply(KvCommand command) {
    return KvResultCodec.decode(apply(Command.of(Family.KV.id(), KvCommandCodec.encode(command))));
  }

  RestoreResult apply(RestoreCommand command) {
    return RestoreResult.decode(apply(Command.of(Family.RESTORE.id(), command.encode())));
  }

  Bytes apply(Command command) {
    StorageBatch batch = tablet.newBatch();
    Bytes entry = EntryCodec.encode(clockMillis, List.of(command));
    Bytes result = applier.apply(batch, ++index, 1, entry).results().get(0);
    tablet.commit(batch);
    return result;
  }

  /** Gives up the slots from {@code cut} on, if it is ready to. */
  void split(int cut, SlotRule rule) {
    apply(new KernelCommand.PrepareSplit(SlotRange.ALL, rule, 0, cut).toCommand());
    apply(
        new KernelCommand.Split("data-1", cut, rule, 1, List.of(new PeerId("h", 1, 0)))
            .toCommand());
  }

  /** All items, read in pages of {@code pageBytes}. */
  List<Bytes> items(int pageBytes) {
    List<Bytes> items = new ArrayList<>();
    Optional<Bytes> place = Optional.of(Bytes.EMPTY);
    while (place.isPresent()) {
      ArchivePage page = ARCHIVE.page(tablet, place.get(), pageBytes);
      items.addAll(ArchivePage.decode(page.encode()).items());
      place = ArchivePage.decode(page.encode()).next();
    }
    return items;
  }

  /** Every row but the kernel's. */
  List<Bytes> rows() {
    List<Bytes> rows = new ArrayList<>();
    try (StorageCursor cursor = tablet.scan(new KeyRange(Bytes.of(1), Optional.empty()))) {
      while (cursor.next()) {
        rows.add(cursor.key().concat(Bytes.of(0xff)).concat(cursor.value()));
      }
    }
    return rows;
  }
}
