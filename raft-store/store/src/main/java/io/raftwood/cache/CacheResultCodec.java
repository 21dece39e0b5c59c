package io.raftwood.cache;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.cache.CacheResult.Absent;
import io.raftwood.cache.CacheResult.Done;
import io.raftwood.cache.CacheResult.Found;
import io.raftwood.cache.CacheResult.NoExpiry;
import io.raftwood.cache.CacheResult.NotANumber;
import io.raftwood.cache.CacheResult.OutOfRange;
import io.raftwood.cache.CacheResult.Removed;
import io.raftwood.cache.CacheResult.Stats;
import io.raftwood.cache.CacheResult.TimeLeft;
import io.raftwood.cache.CacheResult.TooLarge;
import io.raftwood.cache.CacheResult.WrongKind;
import io.raftwood.raft.Family;

/**
 * The codec for results of family {@link Family#CACHE}, specified in {@code
 * docs/internals/formats}. Results of commands are stored by idempotency key, so their bytes may
 * not change within a format.
 */
public final class CacheResultCodec {
  private static final int FORMAT = 1;

  /**
   * The result of a command that was skipped because earlier ones used up its entry's budget. This
   * is a failure, so {@link #decode} rejects it.
   */
  public static final Bytes CROWDED = Bytes.of(FORMAT, 13);

  /** Shifted by one, so that "never" is not negative. */
  private static final Layout<TimeLeft> TIME_LEFT =
      f -> new TimeLeft(f.counter(left -> Math.max(-1, left.seconds()) + 1) - 1);

  private static final Layout<CacheResult> LAYOUT =
      Variants.of(CacheResult.class)
          .add(1, Done.class, f -> new Done())
          .add(2, Absent.class, f -> new Absent())
          .add(3, WrongKind.class, f -> new WrongKind())
          .add(4, NotANumber.class, f -> new NotANumber())
          .add(5, OutOfRange.class, f -> new OutOfRange())
          .add(6, NoExpiry.class, f -> new NoExpiry())
          .add(7, TooLarge.class, f -> new TooLarge())
          .add(8, Found.class, f -> new Found(f.sized(Found::value)))
          .add(9, TimeLeft.class, TIME_LEFT)
          .add(
              10,
              CacheResult.Number.class,
              f -> new CacheResult.Number(f.sized(CacheResult.Number::text)))
          .add(11, Removed.class, f -> new Removed(f.count(Removed::records, 0, Integer.MAX_VALUE)))
          .add(
              12,
              Stats.class,
              f ->
                  new Stats(
                      f.counter(Stats::budget),
                      f.counter(Stats::bytes),
                      f.counter(Stats::records),
                      f.counter(Stats::evicted),
                      f.counter(Stats::expired)))
          .exhaustive()
          .inFormat(FORMAT);

  private CacheResultCodec() {}

  public static Bytes encode(CacheResult result) {
    return LAYOUT.encode(result);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are not a result. */
  public static CacheResult decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
