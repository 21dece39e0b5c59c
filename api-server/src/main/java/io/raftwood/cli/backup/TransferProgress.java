package io.raftwood.cli.backup;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.ProgressLine;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** How fast a long command goes, and how far it is: as a {@link ProgressLine}. For one thread. */
public final class TransferProgress {
  private static final double MIB = 1 << 20;

  private final ProgressLine line;
  private final double bytesPerSecond;
  private final long begin = System.nanoTime();
  private OptionalLong total = OptionalLong.empty();
  private OptionalLong totalItems = OptionalLong.empty();
  private long bytes;
  private long items;

  /**
   * Of a command that begins now.
   *
   * @param shown whether {@code err} is a terminal
   * @param mibPerSecond at most so fast; 0 = as fast as it goes
   */
  public TransferProgress(PrintWriter err, boolean shown, double mibPerSecond) {
    this(new ProgressLine(err, shown, false), mibPerSecond);
  }

  TransferProgress(ProgressLine line, double mibPerSecond) {
    this.line = line;
    this.bytesPerSecond = mibPerSecond * MIB;
  }

  /** There are so many bytes in all. */
  public void expect(long totalBytes) {
    total = OptionalLong.of(totalBytes);
  }

  /** There are about so many items in all. */
  public void expectItems(long about) {
    totalItems = OptionalLong.of(about);
  }

  /** Whether anybody looks. */
  boolean isShown() {
    return line.isShown();
  }

  /** So much more is done; waits if that was too fast. {@code what} is being done. */
  public void passed(String what, long moreBytes, long moreItems) {
    bytes += moreBytes;
    items += moreItems;
    line.show(() -> text(what, seconds()));
    if (bytesPerSecond > 0) {
      long due = begin + (long) (bytes / bytesPerSecond * 1e9);
      pause(due - System.nanoTime());
    }
  }

  static void pause(long nanos) {
    try {
      if (nanos > 0) {
        TimeUnit.NANOSECONDS.sleep(nanos);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailedException(ExitCode.FAILED, "interrupted");
    }
  }

  /** What is shown after {@code seconds}. */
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

  /** Number of items so far. */
  public long items() {
    return items;
  }

  /** Number of bytes so far. */
  public long bytes() {
    return bytes;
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
