package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import java.util.List;

/** Limits on commands, checked when they are parsed and again at apply. */
public final class RedisLimits {
  /** Most keys of one command: all are looked at while the group's other commands wait. */
  public static final int KEYS_MAX = 100_000;

  /**
   * The size limit of a call, counting {@link #ARGUMENT_BYTES} extra per argument: enough for the
   * largest key with the largest value.
   */
  public static final int CALL_BYTES_MAX =
      KvLimits.FIRST_VALUE_BYTES_MAX + KvLimits.KEY_BYTES_MAX + 1024;

  /** Looking up this many keys, or elements of one key, is fast enough for an I/O thread. */
  public static final int FEW_KEYS = 64;

  /** Up to this many keys are read without a snapshot, which would bypass the row cache. */
  public static final int PINNED_KEYS_MAX = 256;

  /** The maximum overhead per argument. */
  private static final int ARGUMENT_BYTES = 8;

  /** Most bytes of the values or names that one reply holds, but for that of a single key. */
  public static final int REPLY_BYTES_MAX = KvLimits.FIRST_VALUE_BYTES_MAX;

  /** The memory overhead per element of a reply. */
  public static final int REPLY_OVERHEAD = 100;

  /**
   * Most keys of a {@code DEL} outside of transactions and scripts: all that {@code KEYS} returns.
   */
  public static final int DELETED_KEYS_MAX = REPLY_BYTES_MAX / REPLY_OVERHEAD;

  /** How deep the arrays of a script's reply may be nested. */
  public static final int REPLY_DEPTH_MAX = 100;

  private RedisLimits() {}

  /** The length of {@code arguments} as {@link #CALL_BYTES_MAX} counts it. */
  public static long callBytes(List<Bytes> arguments) {
    long bytes = 0;
    for (Bytes argument : arguments) {
      bytes += argument.length() + ARGUMENT_BYTES;
    }
    return bytes;
  }
}
