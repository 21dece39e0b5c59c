package io.raftwood.server.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The log.
 *
 * @param level lowest level that is logged
 * @param format how an event is written
 * @param file appended to; empty = standard error
 * @param slowRequests requests that take this long are kept for {@code admin slowlog}
 */
public record LogConfig(Level level, Format format, Optional<Path> file, Duration slowRequests) {
  public static final Setting<Level> LEVEL =
      new Setting<>(
          "log.level", SettingTypes.choice(Level.class), "info", "Lowest level that is logged.");

  public static final Setting<Format> FORMAT =
      new Setting<>(
          "log.format",
          SettingTypes.choice(Format.class),
          "text",
          "text = a line for each event; json = a JSON object on a line for each event.");

  public static final Setting<Optional<Path>> FILE =
      new Setting<>(
          "log.file",
          SettingTypes.optionalPath(),
          "",
          "File that the log is appended to. Empty = standard error.");

  public static final Setting<Duration> SLOW_REQUESTS =
      new Setting<>(
          "log.slow-requests",
          SettingTypes.duration(Duration.ofMillis(1), Duration.ofMinutes(10)),
          "1s",
          "Requests that take this long or longer are logged, and kept for raftwood admin"
              + " slowlog.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(LEVEL, FORMAT, FILE, SLOW_REQUESTS);

  /** How important an event is. */
  public enum Level {
    /** Every step, for a developer of the part. */
    TRACE,
    /** What a developer needs to follow a request. */
    DEBUG,
    /** What an operator wants to have seen. */
    INFO,
    /** What an operator should look at. */
    WARN,
    /** What an operator must act on. */
    ERROR
  }

  /** How an event is written. */
  public enum Format {
    /** One line of text. */
    TEXT,
    /** One JSON object in one line. */
    JSON
  }
}
