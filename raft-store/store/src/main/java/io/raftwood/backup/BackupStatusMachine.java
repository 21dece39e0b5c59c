package io.raftwood.backup;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageView;

/**
 * Stores the {@link BackupStatus} in one row of the meta group. Commands carry their own time:
 * alerts compare it with a wall clock, which replicated time can lead.
 */
public final class BackupStatusMachine implements Machine {
  private static final int FAMILY = 19;
  private static final Bytes KEY = Bytes.of(Keyspace.CLUSTER.tag(), 125);
  private static final Layout<Update> UPDATE =
      Layout.inFormat(
          1,
          f ->
              new Update(
                  f.flag(Update::completes), f.varint(Update::now), f.varint(Update::maxAge)));

  private record Update(boolean completes, long now, long maxAge) {}

  public static Command complete(long nowMillis) {
    return Command.of(FAMILY, UPDATE.encode(new Update(true, nowMillis, 0)));
  }

  public static Command expect(long maxAgeMillis, long nowMillis) {
    return Command.of(FAMILY, UPDATE.encode(new Update(false, nowMillis, maxAgeMillis)));
  }

  /** Decodes a command's result. */
  public static BackupStatus result(Bytes result) {
    return BackupStatus.LAYOUT.decode(result);
  }

  public static BackupStatus read(StorageView meta) {
    return meta.get(KEY).map(BackupStatus.LAYOUT::decode).orElse(BackupStatus.NONE);
  }

  @Override
  public int family() {
    return FAMILY;
  }

  @Override
  public int commandLevel(Bytes command) {
    return Feature.BACKUP_STATUS.level();
  }

  /** Backups go on while disks are full. */
  @Override
  public boolean adds(Bytes command) {
    return false;
  }

  @Override
  public boolean isMetered() {
    return false;
  }

  /** A replica of the meta group cannot be taken out of service. */
  @Override
  public boolean failsFatally() {
    return true;
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    Update update;
    try {
      update = UPDATE.decode(command);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("backup status: " + e.getMessage(), e);
    }
    BackupStatus before = read(context.batch());
    Bytes after =
        BackupStatus.LAYOUT.encode(
            update.completes()
                ? before.completed(update.now())
                : before.expecting(update.maxAge(), update.now()));
    context.batch().put(KEY, after);
    return after;
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    throw new MalformedBytesException("the backup status has no queries");
  }
}
