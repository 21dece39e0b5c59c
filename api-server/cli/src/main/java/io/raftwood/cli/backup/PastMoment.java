package io.raftwood.cli.backup;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Units;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code --at}: a time, or the log indexes of some groups.
 *
 * @param millis empty if there are indexes
 */
record PastMoment(OptionalLong millis, Map<String, Long> indexes) {
  private static final Pattern POSITION = Pattern.compile("([A-Za-z0-9-]+)=([0-9]{1,18})");

  /** Parses {@code text}; an age counts back from {@code now}. */
  static PastMoment parse(String text, Instant now) {
    if (text.contains("=")) {
      return new PastMoment(OptionalLong.empty(), indexes(text));
    }
    try {
      Instant time =
          text.contains(":")
              ? OffsetDateTime.parse(text).toInstant()
              : now.minus(Units.parseDuration(text));
      return new PastMoment(OptionalLong.of(time.toEpochMilli()), Map.of());
    } catch (DateTimeException | ArithmeticException | ConfigException e) {
      throw malformed(text);
    }
  }

  private static Map<String, Long> indexes(String text) {
    Map<String, Long> indexes = new TreeMap<>();
    for (String part : text.split(",", -1)) {
      Matcher position = POSITION.matcher(part);
      if (!position.matches()) {
        throw malformed(text);
      }
      if (indexes.put(position.group(1), Long.parseLong(position.group(2))) != null) {
        throw CommandFailedException.usage("--at: " + position.group(1) + " is named twice");
      }
    }
    return indexes;
  }

  private static CommandFailedException malformed(String text) {
    return CommandFailedException.usage(
        "--at: '"
            + text
            + "' is not a time with a zone (2026-01-05T14:02:00Z), an age (10m), or log"
            + " positions (data-0=1234,data-1=567)");
  }

  /** The target of {@code group}; empty if it follows from the entries of other groups. */
  Optional<RecoveryTarget> targetOf(String group) {
    return millis.isPresent()
        ? Optional.of(RecoveryTarget.ofTime(millis.getAsLong()))
        : Optional.ofNullable(indexes.get(group)).map(RecoveryTarget::ofIndex);
  }
}
