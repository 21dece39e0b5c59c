package io.raftwood.server.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Settings of logging. */
public record LogConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Level> LEVEL =
      SECTION.add(
          "log.level", SettingTypes.choice(Level.class), "info", "Lowest level that is logged.");

  public Level level() {
    return values.get(LEVEL);
  }

  public static final Setting<Format> FORMAT =
      SECTION.add(
          "log.format",
          SettingTypes.choice(Format.class),
          "text",
          "text = a line for each event; json = a JSON object on a line for each event.");

  public Format format() {
    return values.get(FORMAT);
  }

  public static final Setting<Optional<Path>> FILE =
      SECTION.add(
          "log.file",
          SettingTypes.optionalPath(),
          "",
          "File that the log is appended to; SIGHUP reopens it. Empty = standard error.");

  public Optional<Path> file() {
    return values.get(FILE);
  }

  public static final Setting<Duration> SLOW_REQUESTS =
      SECTION.add(
          "log.slow-requests",
          SettingTypes.duration(Duration.ofMillis(1), Duration.ofMinutes(10)),
          "1s",
          "Requests that take this long or longer are logged, and kept for raftwood admin"
              + " slowlog.");

  public Duration slowRequests() {
    return values.get(SLOW_REQUESTS);
  }

  /** The log level. */
  public enum Level {
    /** Every step, for a developer of the part. */
    TRACE,
    /** What a developer needs to follow a request. */
    DEBUG,
    /** Normal events that interest an operator. */
    INFO,
    /** What an operator should look at. */
    WARN,
    /** What an operator must act on. */
    ERROR
  }

  /** The log format. */
  public enum Format {
    /** One line of text. */
    TEXT,
    /** One JSON object in one line. */
    JSON
  }
}
