package io.raftwood.cli.backup;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Units;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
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

  /** ISO 8601 and RFC 3339, systemd, {@code date} in English locales, RFC 5322, and access logs. */
  private static final List<String> TIMES =
      List.of(
          "[EEE ]uuuu-MM-dd['T'][ ]HH:mm[:ss[.SSS][.SS][.S]][ ]ZONE",
          "EEE [MMM d][d MMM] [hh:mm:ss a][HH:mm:ss] ZONE uuuu",
          "EEE[,] d MMM uuuu [hh:mm:ss a][HH:mm:ss] ZONE",
          "dd/MMM/uuuu:HH:mm:ss ZONE");

  /** Parses {@code text}; an age counts back from {@code now}. */
  static PastMoment parse(String text, Instant now) {
    if (text.contains("=")) {
      return new PastMoment(OptionalLong.empty(), indexes(text));
    }
    try {
      return new PastMoment(OptionalLong.of(millis(text.strip(), now)), Map.of());
    } catch (DateTimeException | ArithmeticException | ConfigException e) {
      throw malformed(text);
    }
  }

  private static long millis(String text, Instant now) {
    if (text.matches("[0-9]{13}")) {
      return Long.parseLong(text);
    }
    if (text.matches("@?[0-9]{10}(\\.[0-9]+)?")) {
      return new BigDecimal(text.replace("@", "")).movePointRight(3).longValue();
    }
    if (!text.contains(":")) {
      return now.minus(Units.parseDuration(text)).toEpochMilli();
    }
    // Other names of zones are ambiguous: CST is in China, Cuba and Chicago.
    String plain =
        text.replaceAll(" +", " ")
            .replaceFirst("(:[0-9]{2}:[0-9]{2})[.,]([0-9]{1,3})[0-9]*", "$1.$2")
            .replaceFirst("UTC|GMT", "Z");
    for (String pattern : TIMES) {
      DateTimeFormatter format =
          new DateTimeFormatterBuilder()
              .parseCaseInsensitive()
              .appendPattern(pattern.replace("ZONE", "[XXXXX][XXXX][X]"))
              .toFormatter(Locale.US)
              .withResolverStyle(ResolverStyle.STRICT);
      try {
        return OffsetDateTime.parse(plain, format).toInstant().toEpochMilli();
      } catch (DateTimeParseException e) {
        // The next pattern may fit.
      }
    }
    throw malformed(text);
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
            + "' is not a time with a zone (2026-01-05T14:02:00Z; the zone is Z, UTC or an offset"
            + " such as +0100), an age (10m), or log positions (data-0=1234,data-1=567)");
  }

  /** The target of {@code group}; empty if it follows from the entries of other groups. */
  Optional<RecoveryTarget> targetOf(String group) {
    return millis.isPresent()
        ? Optional.of(RecoveryTarget.ofTime(millis.getAsLong()))
        : Optional.ofNullable(indexes.get(group)).map(RecoveryTarget::ofIndex);
  }
}
