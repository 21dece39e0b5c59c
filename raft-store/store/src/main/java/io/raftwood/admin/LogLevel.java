package io.raftwood.admin;

import java.util.Locale;
import java.util.Optional;

/** A log level, from most to least verbose. */
public enum LogLevel {
  /** Everything. */
  TRACE,
  /** What helps to find a defect. */
  DEBUG,
  /** What happens. */
  INFO,
  /** What should not happen. */
  WARN,
  /** What went wrong. */
  ERROR,
  /** Nothing. */
  OFF;

  /** The level that {@code word} names, in whatever case. */
  public static Optional<LogLevel> of(String word) {
    for (LogLevel level : values()) {
      if (level.token().equals(word.toLowerCase(Locale.ROOT))) {
        return Optional.of(level);
      }
    }
    return Optional.empty();
  }

  /** The word shown to operators. */
  public String token() {
    return name().toLowerCase(Locale.ROOT);
  }
}
