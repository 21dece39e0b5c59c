package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.WorkAccount;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import java.util.function.LongSupplier;

/**
 * A batch whose reads are charged. Writes are not: a command carries their data, has read it, or
 * charges the {@link EntryBudget}.
 */
public final class MeteredBatch extends MeteredView implements StorageBatch {
  private final StorageBatch batch;

  /** The removed rows that were stepped over since it was last asked. */
  private final LongSupplier removedPassed;

  private MeteredBatch(StorageBatch batch, WorkAccount account, LongSupplier removedPassed) {
    super(batch, account);
    this.batch = batch;
    this.removedPassed = removedPassed;
  }

  /** For one command. Which removed rows {@code batch} holds differs between replicas. */
  public static MeteredBatch ofCommand(StorageBatch batch, WorkAccount account) {
    return new MeteredBatch(batch, account, () -> 0);
  }

  /** For a transaction, which also pays for stepping over rows that it has removed itself. */
  public static MeteredBatch ofTransaction(OverlayBatch own, WorkAccount account) {
    long[] charged = {0};
    return new MeteredBatch(
        own,
        account,
        () -> {
          long before = charged[0];
          charged[0] = own.removedPassed();
          return charged[0] - before;
        });
  }

  @Override
  public StorageBatch within(Bytes prefix) {
    return new MeteredBatch(batch.within(prefix), account(), removedPassed);
  }

  @Override
  void charge(int keyBytes, int valueBytes) {
    account().removedRows(removedPassed.getAsLong());
    super.charge(keyBytes, valueBytes);
  }

  @Override
  public void put(Bytes key, Bytes value) {
    batch.put(key, value);
  }

  @Override
  public void delete(Bytes key) {
    batch.delete(key);
  }

  @Override
  public Runnable savepoint() {
    return batch.savepoint();
  }

  @Override
  public int changes() {
    return batch.changes();
  }

  @Override
  public void assumeUnused(KeyRange range) {
    batch.assumeUnused(range);
  }
}
