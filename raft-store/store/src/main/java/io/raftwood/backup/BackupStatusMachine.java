package io.raftwood.backup;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MetaMachine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.ClusterRow;
import io.raftwood.storage.StorageView;

/**
 * Stores the {@link BackupStatus} in one row of the meta group. Commands carry their own time:
 * alerts compare it with a wall clock, which replicated time can lead.
 */
public final class BackupStatusMachine extends MetaMachine<BackupStatusMachine.Update> {
  private static final Bytes KEY = ClusterRow.BACKUP_STATUS.key();
  private static final Layout<Update> UPDATE =
      Layout.inFormat(
          1,
          f ->
              new Update(
                  f.flag(Update::completes), f.varint(Update::now), f.varint(Update::maxAge)));

  record Update(boolean completes, long now, long maxAge) {}

  public BackupStatusMachine() {
    super(Family.BACKUP_STATUS, UPDATE);
  }

  public static Command complete(long nowMillis) {
    return Command.of(Family.BACKUP_STATUS.id(), UPDATE.encode(new Update(true, nowMillis, 0)));
  }

  public static Command expect(long maxAgeMillis, long nowMillis) {
    return Command.of(
        Family.BACKUP_STATUS.id(), UPDATE.encode(new Update(false, nowMillis, maxAgeMillis)));
  }

  /** Decodes a command's result. */
  public static BackupStatus result(Bytes result) {
    return BackupStatus.LAYOUT.decode(result);
  }

  public static BackupStatus read(StorageView meta) {
    return meta.get(KEY).map(BackupStatus.LAYOUT::decode).orElse(BackupStatus.NONE);
  }

  @Override
  protected Bytes applyDecoded(ApplyContext context, Update update) {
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
