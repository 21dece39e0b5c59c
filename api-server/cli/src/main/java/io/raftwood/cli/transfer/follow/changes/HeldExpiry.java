package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.syntax.RespCodec;
import java.util.List;

/**
 * While a source is followed, only it may expire a key. Each expiry is therefore <em>held</em>:
 * moved about 1,115 years ahead. That keeps the order of expiries, and a held one is known by its
 * value.
 */
public final class HeldExpiry {
  /** Twice this is the first time that a hash field cannot have. */
  private static final long SHIFT = 1L << 45;

  private static final String OF_KEY =
      "if redis.call('pexpiretime', KEYS[1]) == 0 + ARGV[1] then redis.call('pexpireat', KEYS[1], ARGV[2]) end";
  private static final String OF_FIELD =
      "if redis.pcall('hpexpiretime', KEYS[1], 'fields', 1, ARGV[3])[1] == 0 + ARGV[1] then"
          + " redis.call('hpexpireat', KEYS[1], ARGV[2], 'fields', 1, ARGV[3]) end";

  private HeldExpiry() {}

  /** Keeps 0, which means never. A time that would look held becomes the latest that does not. */
  public static long hold(long millis) {
    return millis == 0 || millis >= 2 * SHIFT ? millis : Math.min(millis, SHIFT - 1) + SHIFT;
  }

  public static boolean isHeld(long millis) {
    return millis >= SHIFT && millis < 2 * SHIFT;
  }

  static long real(long millis) {
    return isHeld(millis) ? millis - SHIFT : millis;
  }

  /** The command that restores a key's expiry, unless a client has changed that meanwhile. */
  public static List<Bytes> release(Bytes key, long held) {
    return RespCodec.command("eval", OF_KEY, 1, key, held, held - SHIFT);
  }

  /** The same for a field. */
  public static List<Bytes> release(Bytes key, Bytes field, long held) {
    return RespCodec.command("eval", OF_FIELD, 1, key, held, held - SHIFT, field);
  }
}
