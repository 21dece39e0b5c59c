package io.raftwood.membership.level;

import io.raftwood.level.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks since when a data directory has been used only by builds that support {@link
 * FeatureLevel#NEWEST}. This only decides when a cluster raises its level automatically, so the
 * time simply restarts if the file cannot be read or written.
 */
public final class KnownSince {
  private static final Logger LOG = LoggerFactory.getLogger(KnownSince.class);
  private static final String FILE = "level-known";
  private static final Pattern CONTENT =
      Pattern.compile("level=(\\d{1,5}) starts=(\\d{1,18}) since=(\\d{1,18})\n");

  private final LongSupplier clockMillis;
  private final long sinceMillis;

  private KnownSince(LongSupplier clockMillis, long sinceMillis) {
    this.clockMillis = clockMillis;
    this.sinceMillis = sinceMillis;
  }

  /**
   * Reads and renews the note in {@code directory}.
   *
   * @param starts the number of starts on this directory, this one included: builds that know no
   *     levels count them, too, but do not write the note
   */
  public static KnownSince open(Path directory, long starts, LongSupplier clockMillis) {
    Path file = directory.resolve(FILE);
    long since = clockMillis.getAsLong();
    try {
      if (Files.exists(file)) {
        since = Math.min(since, since(Files.readString(file), starts, since));
      }
      Path written = directory.resolve(FILE + ".tmp");
      String content = "level=%d starts=%d since=%d\n";
      Files.writeString(written, content.formatted(FeatureLevel.NEWEST, starts, since));
      Files.move(written, file, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      LOG.warn("cannot record when this build first ran: {}", e.toString());
    }
    return new KnownSince(clockMillis, since);
  }

  private static long since(String content, long starts, long now) {
    Matcher found = CONTENT.matcher(content);
    boolean goesOn =
        found.matches()
            && Integer.parseInt(found.group(1)) == FeatureLevel.NEWEST
            && Long.parseLong(found.group(2)) == starts - 1;
    return goesOn ? Long.parseLong(found.group(3)) : now;
  }

  /** How long such builds have run, in seconds. */
  public long seconds() {
    return Math.max(0, clockMillis.getAsLong() - sinceMillis) / 1000;
  }
}
