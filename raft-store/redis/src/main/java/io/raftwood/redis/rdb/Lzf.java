package io.raftwood.redis.rdb;

/** Expands an LZF string while it is read. Keeps only what a back reference can reach. */
final class Lzf implements RdbInput.Source {
  private static final int WINDOW_BYTES = 8192;

  /** Three bytes stand for at most 264. */
  private static final int RATIO_MAX = 88;

  private static final int LONG_RUN = 7;
  private static final String DAMAGED = "a compressed string is damaged";

  private final RdbInput in;
  private final long length;
  private final byte[] window;
  private long produced;
  private int runLeft;

  /** How far back the current run copies from; 0 for literal bytes. */
  private int distance;

  Lzf(RdbInput in, long length) {
    RdbInput.require(length > 0 && length / RATIO_MAX <= in.remaining(), DAMAGED);
    this.in = in;
    this.length = length;
    this.window = new byte[(int) Math.min(length, WINDOW_BYTES)];
  }

  @Override
  public int read(byte[] into, int most) {
    for (int at = 0; at < most; at++) {
      if (runLeft == 0) {
        beginRun();
      }
      into[at] = distance == 0 ? (byte) in.u8() : window[index(produced - distance)];
      window[index(produced++)] = into[at];
      runLeft--;
    }
    if (produced == length) {
      in.expectEnd();
    }
    return most;
  }

  private static int index(long offset) {
    return (int) offset & WINDOW_BYTES - 1;
  }

  private void beginRun() {
    int control = in.u8();
    int copied = control >> 5;
    if (copied == 0) {
      runLeft = control + 1;
      distance = 0;
    } else {
      runLeft = copied + 2 + (copied == LONG_RUN ? in.u8() : 0);
      distance = ((control & 0x1f) << Byte.SIZE | in.u8()) + 1;
    }
    RdbInput.require(distance <= produced && runLeft <= length - produced, DAMAGED);
  }
}
