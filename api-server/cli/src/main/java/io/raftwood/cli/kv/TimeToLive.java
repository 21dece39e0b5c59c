package io.raftwood.cli.kv;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Units;
import java.time.Duration;

/** The parser of time-to-live arguments. */
final class TimeToLive {
  /** The accepted syntax, for the help. */
  static final String FORM = "30s, 5m, 12h, 7d; whole seconds, 1s or more";

  /** The help of {@code --ttl}. */
  static final String DESCRIPTION =
      "The record expires after this time: " + FORM + " (default: never).";

  private TimeToLive() {}

  /**
   * The seconds in {@code text}; {@code what} names it.
   *
   * @throws CommandFailedException (usage) when it is no such time
   */
  static long seconds(String what, String text) {
    try {
      Duration time = Units.parseDuration(text);
      if (time.isZero() || time.toMillisPart() != 0) {
        throw new ConfigException("not whole seconds, 1s or more");
      }
      return time.toSeconds();
    } catch (ConfigException e) {
      throw CommandFailedException.usage(what + ": '" + text + "': " + e.getMessage());
    }
  }
}
