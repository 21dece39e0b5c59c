package io.raftwood.server.client.settings;

import java.time.Duration;

/**
 * Those who watch changes.
 *
 * @param watchersMax requests that watch, 1..1,000,000; further ones are refused
 * @param watchersPerUser those of one user, 1..1,000,000
 * @param progress how often a watcher without changes is told where it stands
 * @param longValuesMax bytes of changes that are on their way to all watchers; a single long value
 *     always has room
 */
public record WatchSettings(
    int watchersMax, int watchersPerUser, Duration progress, long longValuesMax) {
  /** 3,000 watchers, ten seconds, 128 MiB. */
  public static final WatchSettings DEFAULT =
      new WatchSettings(3000, 3000, Duration.ofSeconds(10), 128L << 20);

  public WatchSettings {
    Bounds.check("watchersMax", watchersMax, 1, 1_000_000);
    Bounds.check("watchersPerUser", watchersPerUser, 1, 1_000_000);
    Bounds.check("progress", progress);
  }
}
