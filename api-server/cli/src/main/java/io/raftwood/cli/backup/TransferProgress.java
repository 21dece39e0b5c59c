package io.raftwood.cli.backup;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.ProgressLine;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** The rate limiter and progress display of a long transfer. Not thread-safe. */
public final class TransferProgress {
  private static final double MIB = 1 << 20;

  private final ProgressLine line;
  private final double bytesPerSecond;
  private final long begin = System.nanoTime();
  private long transferBegin = begin;
  private long lastNanos = begin;
  private OptionalLong total = OptionalLong.empty();
  private OptionalLong totalItems = OptionalLong.empty();
  private long bytes;
  private long items;

  /**
   * Starts the clock.
   *
   * @param shown whether {@code err} is a terminal
   * @param mibPerSecond the rate limit; 0 = unlimited
   */
  public TransferProgress(PrintWriter err, boolean shown, double mibPerSecond) {
    this(new ProgressLine(err, shown, false), mibPerSecond);
  }

  /** The same on a line that several phases share. */
  public TransferProgress(ProgressLine line, double mibPerSecond) {
    this.line = line;
    this.bytesPerSecond = mibPerSecond * MIB;
  }

  public void expect(long totalBytes) {
    total = OptionalLong.of(totalBytes);
  }

  /** Leaves the time so far out of the rate, which would otherwise begin with a burst. */
  public void limitFromNow() {
    transferBegin = System.nanoTime();
  }

  /** Sets an estimate of the total item count. */
  public void expectItems(long about) {
    totalItems = OptionalLong.of(about);
  }

  boolean isShown() {
    return line.isShown();
  }

  /** Records progress in the phase {@code what}, and sleeps as the rate limit requires. */
  public void passed(String what, long moreBytes, long moreItems) {
    bytes += moreBytes;
    items += moreItems;
    line.show(() -> text(what, (System.nanoTime() - transferBegin) / 1e9));
    if (bytesPerSecond > 0) {
      long due = transferBegin + (long) (bytes / bytesPerSecond * 1e9);
      pause(due - System.nanoTime());
    }
    lastNanos = System.nanoTime();
  }

  /** Shows {@code what} the transfer waits for; that time earns no credit under the rate limit. */
  void waiting(String what) {
    long now = System.nanoTime();
    transferBegin += now - lastNanos;
    lastNanos = now;
    line.show(() -> what);
  }

  public static void pause(long nanos) {
    try {
      if (nanos > 0) {
        TimeUnit.NANOSECONDS.sleep(nanos);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailedException(ExitCode.FAILED, "interrupted");
    }
  }

  /** The progress line after {@code seconds}. */
  String text(String what, double seconds) {
    double rate = bytes / Math.max(seconds, 0.001);
    String text =
        String.format(
            Locale.ROOT,
            "%s: %d items, %.1f MiB, %.1f MiB/s",
            what,
            items,
            bytes / MIB,
            rate / MIB);
    return text
        + (total.isPresent() ? ahead(bytes, total, seconds) : ahead(items, totalItems, seconds));
  }

  private static String ahead(long done, OptionalLong all, double seconds) {
    if (all.isEmpty() || done == 0 || all.getAsLong() < done) {
      return "";
    }
    long left = (long) Math.ceil(seconds * (all.getAsLong() - done) / done);
    return ", " + 100 * done / all.getAsLong() + " %, " + left + " s left";
  }

  public long items() {
    return items;
  }

  /** Seconds so far. */
  public double seconds() {
    return (System.nanoTime() - begin) / 1e9;
  }

  /** Clears the line. */
  public void end() {
    line.end();
  }
}
