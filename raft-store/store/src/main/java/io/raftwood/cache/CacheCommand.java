package io.raftwood.cache;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.slot.Slot;
import java.util.List;

/**
 * A write to the cache. Immutable; encoded by {@link CacheCommandCodec}; applied by {@code
 * cache.machine.CacheMachine}. What has expired is absent.
 */
public sealed interface CacheCommand {

  <R> R dispatch(Handler<R> handler);

  /**
   * The routing slot.
   *
   * @throws IllegalArgumentException when it has none: a leader proposes it for its own group
   */
  default int slot() {
    throw new IllegalArgumentException("not routed: " + this);
  }

  /**
   * Stores a value. A plain key takes the place of a hash of its name; a field needs a hash, or no
   * such name: {@link CacheResult.Done}, {@link CacheResult.WrongKind}, {@link
   * CacheResult.TooLarge}.
   *
   * @param ttlSeconds of a plain key: 0 = never expires; of a field always 0, its hash keeps its
   *     expiry
   */
  record Put(CacheId id, Bytes value, long ttlSeconds) implements CacheCommand {
    @Override
    public int slot() {
      return id.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.put(this);
    }
  }

  /**
   * Appends to a plain key's value, or stores it; the expiry stays: {@link CacheResult.Done},
   * {@link CacheResult.WrongKind}, {@link CacheResult.TooLarge}.
   */
  record Append(Bytes key, Bytes value) implements CacheCommand {
    @Override
    public int slot() {
      return Slot.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.append(this);
    }
  }

  /**
   * Removes a plain key, a whole hash (named as a plain key), or a field: {@link CacheResult.Done},
   * {@link CacheResult.Absent}, {@link CacheResult.WrongKind}.
   */
  record Delete(CacheId id) implements CacheCommand {
    @Override
    public int slot() {
      return id.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.delete(this);
    }
  }

  /**
   * Gives a plain key or a hash an expiry: {@link CacheResult.Done}, {@link CacheResult.Absent}.
   *
   * @param ttlSeconds 1 or more
   */
  record Expire(Bytes key, long ttlSeconds) implements CacheCommand {
    @Override
    public int slot() {
      return Slot.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.expire(this);
    }
  }

  /**
   * Takes the expiry away: {@link CacheResult.Done}, {@link CacheResult.Absent}, {@link
   * CacheResult.NoExpiry}.
   */
  record Persist(Bytes key) implements CacheCommand {
    @Override
    public int slot() {
      return Slot.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.persist(this);
    }
  }

  /**
   * Adds to a field that holds a whole number, or 0 if it is absent: {@link CacheResult.Number},
   * {@link CacheResult.NotANumber}, {@link CacheResult.OutOfRange}, {@link CacheResult.WrongKind},
   * {@link CacheResult.TooLarge}.
   */
  record Increment(CacheId id, long delta) implements CacheCommand {
    @Override
    public int slot() {
      return id.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.increment(this);
    }
  }

  /**
   * Like {@link Increment} with decimal numbers, rounded to 17 digits behind the point.
   *
   * @param delta a number as {@link StrictNumbers#decimal} reads it
   */
  record IncrementDecimal(CacheId id, Bytes delta) implements CacheCommand {
    @Override
    public int slot() {
      return id.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.incrementDecimal(this);
    }
  }

  /** Sets the group's byte budget; proposed by leaders: {@link CacheResult.Done}. */
  record SetBudget(long bytes) implements CacheCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setBudget(this);
    }
  }

  /**
   * Removes what has expired and what removed hashes have left; proposed by leaders: {@link
   * CacheResult.Removed}.
   *
   * @param limit 1..{@link CacheLimits#PURGE_RECORDS_MAX}
   */
  record Purge(int limit) implements CacheCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.purge(this);
    }
  }

  /**
   * Evicts records, and moves recently read ones to the end of the write order; proposed by
   * leaders. A position that no longer has a record is skipped: {@link CacheResult.Removed}.
   */
  record Evict(List<WritePosition> removed, List<WritePosition> kept) implements CacheCommand {
    public Evict {
      removed = List.copyOf(removed);
      kept = List.copyOf(kept);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.evict(this);
    }
  }

  /**
   * Removes a page of its database's keys and hashes, in the order of their names: {@link
   * CacheResult.Done} after the last one, else {@link CacheResult.Found} with the next {@code
   * from}. So one pass ends however fast others write, and scans no tombstone twice.
   *
   * @param from inclusive; empty = from the first name
   * @param limit 1..{@link CacheLimits#PURGE_RECORDS_MAX}
   */
  record Clear(Bytes from, int limit) implements CacheCommand {
    @Override
    public int slot() {
      return 0;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.clear(this);
    }
  }

  /** One method for each command: a new command does not compile until everyone handles it. */
  interface Handler<R> {
    R put(Put command);

    R append(Append command);

    R delete(Delete command);

    R expire(Expire command);

    R persist(Persist command);

    R increment(Increment command);

    R incrementDecimal(IncrementDecimal command);

    R setBudget(SetBudget command);

    R purge(Purge command);

    R evict(Evict command);

    R clear(Clear command);
  }
}
