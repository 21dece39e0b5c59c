package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.level.LevelLimits;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.WorkAccount;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.OverlayUsage;
import io.raftwood.storage.StorageBatch;
import java.util.Optional;

/**
 * A batch whose reads are charged. Writes are charged only in a transaction that {@linkplain
 * LevelLimits#chargesOnce pays once} for a row; elsewhere a command carries their data, has read
 * it, or charges the {@link EntryBudget}.
 */
public final class MeteredBatch extends MeteredView implements StorageBatch {
  private static final long REPORTED_BYTES_MAX = 64 << 20;

  private final StorageBatch batch;
  private final Own own;

  /** Whether the reader copies the values that it gets. */
  private final boolean copies;

  private final Optional<RowMemo.Entries> memo;

  /** All prefixes that this batch is {@link #within}. */
  private final Bytes prefix;

  /** The usage of a transaction's own changes, and how much of it has been charged. */
  private static final class Own {
    static final Own NONE = new Own(new OverlayUsage(), false);

    private final OverlayUsage usage;
    private final boolean chargesOnce;
    private long removedCharged;

    Own(OverlayUsage usage, boolean chargesOnce) {
      this.usage = usage;
      this.chargesOnce = chargesOnce;
    }
  }

  private MeteredBatch(StorageBatch batch, WorkAccount account, Own own, boolean memoizes) {
    super(batch, account);
    this.batch = batch;
    this.own = own;
    this.copies = true;
    this.memo = memoizes ? Optional.of(new RowMemo.Entries()) : Optional.empty();
    this.prefix = Bytes.EMPTY;
  }

  private MeteredBatch(MeteredBatch parent, StorageBatch batch, Bytes prefix, boolean copies) {
    super(batch, parent.account());
    this.batch = batch;
    this.own = parent.own;
    this.copies = copies;
    this.memo = parent.memo;
    this.prefix = prefix;
  }

  /** For one command. Which rows {@code batch} holds in memory differs between replicas. */
  public static MeteredBatch ofCommand(StorageBatch batch, WorkAccount account) {
    return new MeteredBatch(batch, account, Own.NONE, false);
  }

  /** The same with a {@link RowMemo}, so nothing else may change {@code batch} meanwhile. */
  public static MeteredBatch ofCommand(StorageBatch batch, WorkAccount account, int level) {
    return new MeteredBatch(batch, account, Own.NONE, Feature.FEWER_LOOKUPS.isEnabledAt(level));
  }

  /** For a transaction, which also pays for stepping over rows that it has removed itself. */
  public static MeteredBatch ofTransaction(OverlayBatch own, WorkAccount account, int level) {
    return new MeteredBatch(
        own,
        account,
        new Own(own.usage(), LevelLimits.of(level).chargesOnce()),
        Feature.FEWER_LOOKUPS.isEnabledAt(level));
  }

  /**
   * Whether {@code batch} charges for writes. A written row stays cheap to read there, so to skip
   * even a write that changes nothing could raise the price of what follows.
   */
  public static boolean chargesWrites(StorageBatch batch) {
    return batch instanceof MeteredBatch metered && metered.own.chargesOnce;
  }

  /** Runs {@code work}, which {@code batch} does not charge even if it is metered. */
  public static void uncharged(StorageBatch batch, Runnable work) {
    if (batch instanceof MeteredBatch metered) {
      metered.account().waive(work);
    } else {
      work.run();
    }
  }

  @Override
  public StorageBatch within(Bytes next) {
    return new MeteredBatch(this, batch.within(next), prefix.concat(next), copies);
  }

  /** This batch for a reader that does not copy whole values, or charges for that itself. */
  public MeteredBatch inPlace() {
    return new MeteredBatch(this, batch, prefix, false);
  }

  Optional<RowMemo.Entries> memo() {
    return memo;
  }

  Bytes prefix() {
    return prefix;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    long hits = own.usage.cacheHits();
    Optional<Bytes> found = batch.get(key);
    int length = found.isPresent() ? found.get().length() : 0;
    if (own.chargesOnce && own.usage.cacheHits() > hits) {
      chargeCached(key.length(), length);
    } else {
      charge(key.length(), length);
    }
    return found;
  }

  /** In a transaction, the price of a row depends on whether it was looked up before. */
  @Override
  boolean mayScanForLookups() {
    return own == Own.NONE;
  }

  void chargeCached(int keyBytes, int valueBytes) {
    long copied = copies ? valueBytes : 0;
    account().cachedRow(keyBytes, valueBytes);
    account().copied(copied);
    MemoryMeter.use(2 * (keyBytes + copied));
  }

  @Override
  void charge(int keyBytes, int valueBytes) {
    long removed = own.usage.removedPassed() - own.removedCharged;
    if (removed > 0) {
      own.removedCharged += removed;
    }
    account().removedRows(removed);
    super.charge(keyBytes, valueBytes);
  }

  @Override
  public void put(Bytes key, Bytes value) {
    long copied = own.usage.copiedBytes();
    batch.put(key, value);
    chargeWrite(key, copied);
  }

  @Override
  public Bytes overwrite(Bytes key, Bytes value, int offset, Bytes part) {
    long copied = own.usage.copiedBytes();
    Bytes next = batch.overwrite(key, value, offset, part);
    chargeWrite(key, copied);
    return next;
  }

  @Override
  public void delete(Bytes key) {
    long copied = own.usage.copiedBytes();
    batch.delete(key);
    chargeWrite(key, copied);
  }

  private void chargeWrite(Bytes key, long copiedBefore) {
    if (own.chargesOnce) {
      account().writtenRow(key.length());
      account().copied(own.usage.copiedBytes() - copiedBefore);
      chargeMemory();
    }
  }

  /** What is written is also reported, to watchers and as events, until their buffers are full. */
  private void chargeMemory() {
    long reported = Math.min(own.usage.copiedBytes(), REPORTED_BYTES_MAX);
    account().memory().changed(own.usage.heapBytes() + own.usage.cachedBytes() + reported);
  }

  @Override
  public Runnable savepoint() {
    Runnable rollBack = batch.savepoint();
    return () -> {
      rollBack.run();
      memo.ifPresent(RowMemo.Entries::clear);
      chargeMemory();
    };
  }

  @Override
  public int changes() {
    return batch.changes();
  }

  @Override
  public void deleteRange(KeyRange range) {
    throw new UnsupportedOperationException("a range deletion has no price");
  }

  @Override
  public void assumeUnused(KeyRange range) {
    batch.assumeUnused(range);
  }
}
