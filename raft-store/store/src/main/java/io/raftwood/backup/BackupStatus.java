package io.raftwood.backup;

import io.raftwood.bytes.Layout;
import java.time.Duration;

/**
 * What a cluster knows of its scheduled backups. Times are wall-clock milliseconds since 1970.
 *
 * @param completedMillis when the last one was complete, with its upload; 0 if none was
 * @param maxAgeMillis how long the next may take to come; 0 if none is expected
 * @param expectedMillis since when backups are expected
 */
public record BackupStatus(long completedMillis, long maxAgeMillis, long expectedMillis) {
  public static final BackupStatus NONE = new BackupStatus(0, 0, 0);
  public static final Duration LONGEST_AGE = Duration.ofDays(400);

  static final Layout<BackupStatus> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new BackupStatus(
                  f.varint(BackupStatus::completedMillis),
                  f.varint(BackupStatus::maxAgeMillis),
                  f.varint(BackupStatus::expectedMillis)));

  /** After this time a backup is overdue; 0 if none is expected. */
  public long dueMillis() {
    return maxAgeMillis == 0 ? 0 : Math.max(completedMillis, expectedMillis) + maxAgeMillis;
  }

  BackupStatus completed(long now) {
    // A clock that was ahead when backups were first expected must not defer the alert for good.
    return new BackupStatus(now, maxAgeMillis, Math.min(expectedMillis, now));
  }

  /** Each attempt repeats this, so it must not defer the due time. */
  BackupStatus expecting(long maxAge, long now) {
    return new BackupStatus(completedMillis, maxAge, maxAgeMillis == 0 ? now : expectedMillis);
  }
}
