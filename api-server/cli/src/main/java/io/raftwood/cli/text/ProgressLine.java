package io.raftwood.cli.text;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The progress of a long command, on standard error. A terminal gets one line that is rewritten; a
 * log gets a line now and then, if that was asked for. Not thread-safe.
 */
public final class ProgressLine {
  private static final String START_OF_LINE = "\r\u001b[K";
  private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(200);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

  /** The help of the option that sets {@code logged}. */
  public static final String OPTION_HELP =
      "Print progress to standard error every 5 s, even if that is no terminal.";

  private final PrintWriter err;
  private final boolean terminal;
  private final boolean logged;
  private long dueNanos = System.nanoTime();

  /**
   * Writes to {@code err}.
   *
   * @param terminal whether {@code err} is a terminal
   * @param logged whether progress is wanted even if it is not
   */
  public ProgressLine(PrintWriter err, boolean terminal, boolean logged) {
    this.err = err;
    this.terminal = terminal;
    this.logged = logged;
  }

  /** Whether anything is ever printed. */
  public boolean isShown() {
    return terminal || logged;
  }

  /** Prints {@code text}, unless the last one was printed a moment ago. */
  public void show(Supplier<String> text) {
    long now = System.nanoTime();
    if (isShown() && now - dueNanos >= 0) {
      dueNanos = now + (terminal ? TERMINAL_INTERVAL : LOG_INTERVAL).toNanos();
      err.print(terminal ? START_OF_LINE + text.get() : text.get() + System.lineSeparator());
      err.flush();
    }
  }

  /** Clears the line of a terminal. */
  public void end() {
    if (terminal) {
      err.print(START_OF_LINE);
      err.flush();
    }
  }
}
