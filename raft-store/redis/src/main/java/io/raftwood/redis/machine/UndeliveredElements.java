package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeSink;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.machine.blocking.StoredReceipts;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import java.util.Optional;

/**
 * A snapshot for backups, in which the elements held by receipts are back in their keys. Whether
 * clients got them is unknown, and no node of a restored cluster could tell.
 */
public final class UndeliveredElements implements StorageSnapshot {
  private final StorageSnapshot stored;

  /** Not written after construction, but not thread-safe: it caches reads. */
  private final OverlayBatch rows;

  private UndeliveredElements(StorageSnapshot stored, OverlayBatch rows) {
    this.stored = stored;
    this.rows = rows;
  }

  /** Returns {@code stored} with the undelivered elements put back, and takes ownership of it. */
  public static StorageSnapshot putBack(StorageSnapshot stored, long revision, long clockMillis) {
    OverlayBatch rows = new OverlayBatch(stored);
    StoredReceipts.owners(stored)
        .forEach((owner, receipts) -> {
          if (receipts > 0) {
            putBack(
                owner,
                new ApplyContext(
                    rows,
                    revision,
                    clockMillis,
                    FeatureLevel.NEWEST,
                    ChangeSink.NONE,
                    new EntryBudget(),
                    OwnershipRow.read(stored)));
          }
        });
    return rows.changes() == 0 ? stored : new UndeliveredElements(stored, rows);
  }

  private static void putBack(ReceiptOwner owner, ApplyContext context) {
    ApplyContext unlimited =
        context.with(MeteredBatch.ofCommand(context.batch(), WorkAccount.of(Long.MAX_VALUE)));
    Invocation any = InternalCommand.OWNERS.with(Bytes.EMPTY, 0);
    new StoredReceipts(
            new CommandContext(
                new CommandTable.AtLevel(unlimited.level()), any, unlimited, () -> unlimited),
            owner)
        .removeBelow(Long.MAX_VALUE, true, () -> true);
  }

  @Override
  public synchronized Optional<Bytes> get(Bytes key) {
    return rows.get(key);
  }

  @Override
  public synchronized StorageCursor scan(KeyRange range) {
    return rows.scan(range);
  }

  @Override
  public synchronized StorageCursor scanBackward(KeyRange range) {
    return rows.scanBackward(range);
  }

  @Override
  public void close() {
    stored.close();
  }
}
