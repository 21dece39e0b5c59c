package io.raftwood.cache;

import io.raftwood.bytes.Bytes;

/** Every outcome of a command or query of the cache. Encoded by {@link CacheResultCodec}. */
public sealed interface CacheResult {
  <R> R dispatch(Handler<R> handler);

  /** The command succeeded, or the record exists. */
  record Done() implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.done(this);
    }
  }

  /** There is no such record. */
  record Absent() implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.absent(this);
    }
  }

  /** The name belongs to a record of the other kind (plain key or hash). */
  record WrongKind() implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.wrongKind(this);
    }
  }

  /** The stored value is not a number. */
  record NotANumber() implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.notANumber(this);
    }
  }

  /** The sum is out of range; nothing was changed. */
  record OutOfRange() implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.outOfRange(this);
    }
  }

  /** The record never expires. */
  record NoExpiry() implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.noExpiry(this);
    }
  }

  /** The value would be too large, or the record alone exceeds the budget. */
  record TooLarge() implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.tooLarge(this);
    }
  }

  /** The record's value. */
  record Found(Bytes value) implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.found(this);
    }
  }

  /**
   * How long the record has to live.
   *
   * @param seconds rounded to the nearest; negative = it never expires
   */
  record TimeLeft(long seconds) implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.timeLeft(this);
    }
  }

  /** The sum, as it is stored now. */
  record Number(Bytes text) implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.number(this);
    }
  }

  /** How many records a leader's own command removed. */
  record Removed(int records) implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removed(this);
    }
  }

  /**
   * The group's statistics.
   *
   * @param budget the byte budget
   * @param bytes counted against it
   * @param records keys and fields
   * @param evicted records evicted since the group was created
   * @param expired keys and hashes that expired
   */
  record Stats(long budget, long bytes, long records, long evicted, long expired)
      implements CacheResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.figures(this);
    }
  }

  /** One method for each result. */
  interface Handler<R> {
    R done(Done result);

    R absent(Absent result);

    R wrongKind(WrongKind result);

    R notANumber(NotANumber result);

    R outOfRange(OutOfRange result);

    R noExpiry(NoExpiry result);

    R tooLarge(TooLarge result);

    R found(Found result);

    R timeLeft(TimeLeft result);

    R number(Number result);

    R removed(Removed result);

    R figures(Stats result);
  }
}
