package io.raftwood.raft.apply;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Family;
import io.raftwood.raft.RetryKey;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * Results remembered by idempotency key, in the replicated state. The family belongs to the key:
 * the same key used with two families names two commands.
 *
 * <p>Their expiries are in replicated time less all time steps: a client could not retry during an
 * outage.
 *
 * <p>Used on the apply thread only. All that decides is in the rows; {@link #earliest} and {@link
 * #hasTransactions} merely spare the search for rows that cannot be there.
 */
final class IdempotencyTable {
  private static final Bytes EXPIRY_PREFIX =
      Bytes.of(Keyspace.META.tag(), KernelRow.RESULT_EXPIRY.tag());
  private static final KeyRange EXPIRIES = KeyRange.prefix(EXPIRY_PREFIX);

  /**
   * Bundles have only retry keys, so the rows of their family are free for writers and rollbacks.
   */
  private static final int WRITERS = Family.BUNDLE.id();

  /** A writer's expiry moves in such steps: each move leaves a deleted row for purges to skip. */
  private static final long WRITER_EXPIRY_STEP_MILLIS = 60_000;

  /** A lower bound of all expiries; the largest long when there is no row at all. */
  private long earliest = Long.MAX_VALUE;

  /**
   * Whether a transaction may have a result under a key of its own. Redis' transactions have none,
   * and looking for it would miss every cache.
   */
  private boolean hasTransactions = true;

  private long steppedMillis;

  /** Takes over the rows of {@code view}. */
  void load(StorageView view) {
    steppedMillis = TimeRow.read(view).map(TimeRow::steppedMillis).orElse(0L);
    try (StorageCursor cursor = view.scan(EXPIRIES)) {
      earliest = cursor.next() ? expiryOf(cursor.key()) : Long.MAX_VALUE;
    }
    try (StorageCursor cursor =
        view.scan(KeyRange.prefix(resultKey(Family.TRANSACTION.id(), Bytes.EMPTY)))) {
      hasTransactions = cursor.next();
    }
  }

  /**
   * Replicated time steps {@code millis} forward, and no result grows older by that.
   *
   * @return the sum of all steps, for the {@link TimeRow}
   */
  long step(long millis) {
    steppedMillis += millis;
    return steppedMillis;
  }

  /** The result stored under the command's key; an expired one is deleted instead. */
  Optional<Bytes> find(StorageBatch batch, int family, Bytes key, long clockMillis) {
    if (family == Family.TRANSACTION.id() && !hasTransactions) {
      return Optional.empty();
    }
    Bytes rowKey = resultKey(family, key);
    Optional<Bytes> row = batch.get(rowKey);
    if (row.isEmpty()) {
      return Optional.empty();
    }
    if (row.get().length() < Long.BYTES) {
      throw new StorageException("the idempotency row " + rowKey + " is too short");
    }
    ByteReader reader = new ByteReader(row.get());
    long expiry = reader.u64();
    if (expiry > clockMillis - steppedMillis) {
      return Optional.of(reader.rest());
    }
    batch.delete(rowKey);
    batch.delete(expiryKey(expiry, family, key));
    return Optional.empty();
  }

  /** Remembers a result for {@link EntryApplier#IDEMPOTENCY_MILLIS}. */
  void store(StorageBatch batch, int family, Bytes key, Bytes result, long clockMillis) {
    long expiry = clockMillis - steppedMillis + EntryApplier.IDEMPOTENCY_MILLIS;
    batch.put(
        resultKey(family, key),
        new ByteWriter(Long.BYTES + result.length()).u64(expiry).raw(result).toBytes());
    expireAt(batch, expiry, family, key);
    hasTransactions |= family == Family.TRANSACTION.id();
  }

  /** The result for a duplicate of the writer's latest command, or of an earlier one. */
  Optional<Bytes> findRetried(StorageBatch batch, RetryKey key, long clockMillis) {
    return find(batch, WRITERS, key.writer(), clockMillis)
        .flatMap(row -> {
          ByteReader reader = new ByteReader(row);
          long latest = reader.u64();
          if (key.sequence() > latest) {
            return Optional.empty();
          }
          return Optional.of(key.sequence() == latest ? reader.rest() : Committed.FORGOTTEN);
        });
  }

  /** Remembers a result in place of the writer's previous one. */
  void storeRetried(StorageBatch batch, RetryKey key, Bytes result, long clockMillis) {
    long due = clockMillis - steppedMillis + EntryApplier.IDEMPOTENCY_MILLIS;
    long expiry = (due / WRITER_EXPIRY_STEP_MILLIS + 1) * WRITER_EXPIRY_STEP_MILLIS;
    Bytes rowKey = resultKey(WRITERS, key.writer());
    Optional<Long> before = batch.get(rowKey).map(row -> new ByteReader(row).u64());
    if (!before.equals(Optional.of(expiry))) {
      before.ifPresent(old -> batch.delete(expiryKey(old, WRITERS, key.writer())));
      expireAt(batch, expiry, WRITERS, key.writer());
    }
    Bytes kept = result.length() > RetryKey.RESULT_BYTES_MAX ? Committed.FORGOTTEN : result;
    ByteWriter row = new ByteWriter(2 * Long.BYTES + kept.length());
    batch.put(rowKey, row.u64(expiry).u64(key.sequence()).raw(kept).toBytes());
  }

  private void expireAt(StorageBatch batch, long expiry, int family, Bytes key) {
    batch.put(expiryKey(expiry, family, key), Bytes.EMPTY);
    earliest = Math.min(earliest, expiry);
  }

  /** Deletes at most {@code limit} expired results, oldest first. */
  void purge(StorageBatch batch, long clockMillis, int limit) {
    if (clockMillis - steppedMillis < earliest) {
      return;
    }
    try (StorageCursor cursor = batch.scan(EXPIRIES)) {
      earliest = purge(batch, cursor, clockMillis - steppedMillis, limit);
    }
  }

  private static long purge(StorageBatch batch, StorageCursor cursor, long clockMillis, int limit) {
    for (int purged = 0; cursor.next(); purged++) {
      Bytes key = cursor.key();
      long expiry = expiryOf(key);
      if (expiry > clockMillis || purged == limit) {
        return expiry;
      }
      batch.delete(key);
      Bytes familyAndKey = key.slice(EXPIRY_PREFIX.length() + Long.BYTES);
      batch.delete(
          new ByteWriter(2 + familyAndKey.length())
              .u8(Keyspace.META.tag())
              .u8(KernelRow.RESULT.tag())
              .raw(familyAndKey)
              .toBytes());
    }
    return Long.MAX_VALUE;
  }

  private static Bytes resultKey(int family, Bytes key) {
    return new ByteWriter(3 + key.length())
        .u8(Keyspace.META.tag())
        .u8(KernelRow.RESULT.tag())
        .u8(family)
        .raw(key)
        .toBytes();
  }

  private static Bytes expiryKey(long expiry, int family, Bytes key) {
    return new ByteWriter(3 + Long.BYTES + key.length())
        .raw(EXPIRY_PREFIX)
        .u64(expiry)
        .u8(family)
        .raw(key)
        .toBytes();
  }

  private static long expiryOf(Bytes expiryKey) {
    ByteReader reader = new ByteReader(expiryKey);
    reader.u16();
    return reader.u64();
  }
}
