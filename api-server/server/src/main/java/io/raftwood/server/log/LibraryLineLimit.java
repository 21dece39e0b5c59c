package io.raftwood.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Marker;

/**
 * A rate limit for repeated log lines of libraries: JRaft retries a dead peer several times a
 * second, and logs each attempt. Lines are compared without their arguments. Thread-safe.
 */
final class LibraryLineLimit extends TurboFilter {
  static final int LINES_A_MINUTE = 10;

  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Bounds the table: some libraries put numbers into the format string itself. */
  private static final int MESSAGES_MAX = 1_000;

  private final List<String> libraries;
  private final LongSupplier nanoClock;
  private final Map<String, Integer> lines = new HashMap<>();
  private long minuteNanos;

  /** Limits the loggers whose names begin with one of {@code libraries}. */
  LibraryLineLimit(List<String> libraries, LongSupplier nanoClock) {
    this.libraries = List.copyOf(libraries);
    this.nanoClock = nanoClock;
    this.minuteNanos = nanoClock.getAsLong();
  }

  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] params, Throwable t) {
    // A call without a format only asks whether the level is enabled.
    boolean line = format != null && level.isGreaterOrEqual(logger.getEffectiveLevel());
    return line && isLibrary(logger.getName()) && (isPeerGone(format, t) || !count(format))
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }

  /** A peer may close its connection while responses are in flight; Bolt logs each as an error. */
  private static boolean isPeerGone(String format, Throwable cause) {
    return cause instanceof IOException && format.startsWith("Rpc response send failed");
  }

  private boolean isLibrary(String logger) {
    return libraries.stream().anyMatch(logger::startsWith);
  }

  private synchronized boolean count(String format) {
    long now = nanoClock.getAsLong();
    if (now - minuteNanos >= MINUTE_NANOS || lines.size() >= MESSAGES_MAX) {
      lines.clear();
      minuteNanos = now;
    }
    return lines.merge(format, 1, Integer::sum) <= LINES_A_MINUTE;
  }
}
