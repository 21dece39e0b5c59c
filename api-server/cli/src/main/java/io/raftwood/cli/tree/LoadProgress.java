package io.raftwood.cli.tree;

import java.io.PrintWriter;
import java.util.OptionalLong;

/** The progress of {@code tree load}, shown on one terminal line. */
final class LoadProgress {
  private static final String START_OF_LINE = "\r\u001b[K";
  private static final long PACE_NANOS = 200_000_000;

  private final PrintWriter err;
  private final boolean shown;
  private final OptionalLong size;
  private final long begin = System.nanoTime();
  private long last = begin - PACE_NANOS;

  /**
   * Starts the clock.
   *
   * @param shown whether {@code err} is a terminal
   * @param size of the file, if it is known
   */
  LoadProgress(PrintWriter err, boolean shown, OptionalLong size) {
    this.err = err;
    this.shown = shown;
    this.size = size;
  }

  /** Reports the total lines and bytes loaded so far. */
  void at(long lines, long bytes) {
    long now = System.nanoTime();
    if (shown && now - last >= PACE_NANOS) {
      last = now;
      err.print(START_OF_LINE + text(lines, bytes, size, (now - begin) / 1e9));
      err.flush();
    }
  }

  /** Clears the line. */
  void end() {
    if (shown) {
      err.print(START_OF_LINE);
      err.flush();
    }
  }

  /** The progress line after {@code seconds}. */
  static String text(long lines, long bytes, OptionalLong size, double seconds) {
    String text = lines + " lines, " + Math.round(lines / Math.max(seconds, 0.001)) + " lines/s";
    if (size.isEmpty() || size.getAsLong() < bytes || bytes == 0) {
      return text;
    }
    long percent = 100 * bytes / size.getAsLong();
    long left = (long) Math.ceil(seconds * (size.getAsLong() - bytes) / bytes);
    return text + ", " + percent + " %, " + left + " s left";
  }
}
