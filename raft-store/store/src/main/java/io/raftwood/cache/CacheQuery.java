package io.raftwood.cache;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Slot;

/**
 * A read of the cache. Immutable; encoded by {@link CacheQueryCodec}; evaluated by {@code
 * cache.machine.CacheMachine}. What has expired is absent.
 */
public sealed interface CacheQuery {
  <R> R dispatch(Handler<R> handler);

  /**
   * The routing slot.
   *
   * @throws IllegalArgumentException when it has none: it is sent to a group
   */
  default int slot() {
    throw new IllegalArgumentException("not routed: " + this);
  }

  /** {@link CacheResult.Found}, {@link CacheResult.Absent}, {@link CacheResult.WrongKind}. */
  record Get(CacheId id) implements CacheQuery {
    @Override
    public int slot() {
      return id.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.get(this);
    }
  }

  /**
   * {@link CacheResult.Done}, {@link CacheResult.Absent}, {@link CacheResult.WrongKind}. A plain
   * name is also that of a hash.
   */
  record Exist(CacheId id) implements CacheQuery {
    @Override
    public int slot() {
      return id.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.exist(this);
    }
  }

  /** Of a plain key or a hash: {@link CacheResult.TimeLeft}, {@link CacheResult.Absent}. */
  record TimeLeft(Bytes key) implements CacheQuery {
    @Override
    public int slot() {
      return Slot.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.timeLeft(this);
    }
  }

  /** {@link CacheResult.Stats}. Sent to a group. */
  record Stats() implements CacheQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.figures(this);
    }
  }

  /** One method for each query. */
  interface Handler<R> {
    R get(Get query);

    R exist(Exist query);

    R timeLeft(TimeLeft query);

    R figures(Stats query);
  }
}
