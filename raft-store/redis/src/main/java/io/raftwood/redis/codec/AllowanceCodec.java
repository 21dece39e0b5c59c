package io.raftwood.redis.codec;

import io.raftwood.bytes.Bytes;

/**
 * Marks a command that a node has paid for from its workers' allowance, so that a leader with full
 * disks accepts it; see {@code docs/internals/formats}. Pure functions.
 */
public final class AllowanceCodec {
  private static final int TAG = 131;
  private static final Bytes MARK = Bytes.of(RedisFields.FORMAT, TAG);

  private AllowanceCodec() {}

  public static Bytes mark(Bytes command) {
    return MARK.concat(command);
  }

  public static boolean isMarked(Bytes command) {
    return RedisFields.tagOf(command) == TAG;
  }

  public static Bytes unmarked(Bytes command) {
    return isMarked(command) ? command.slice(MARK.length()) : command;
  }
}
