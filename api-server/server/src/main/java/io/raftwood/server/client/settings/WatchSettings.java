package io.raftwood.server.client.settings;

import io.raftwood.memory.MemoryPlan;
import java.time.Duration;

/**
 * The settings of the watch endpoint.
 *
 * @param watchersMax open watches, 1..1,000,000; further ones are refused
 * @param watchersPerUser open watches of one user, 1..1,000,000
 * @param progress how often an idle watcher is sent its cursor
 * @param longValuesMax bytes of changes in flight to all watchers; a single large value may exceed
 *     it
 */
public record WatchSettings(
    int watchersMax, int watchersPerUser, Duration progress, long longValuesMax) {
  /** 3,000 watchers, ten seconds. */
  public static final WatchSettings DEFAULT =
      new WatchSettings(3000, 3000, Duration.ofSeconds(10), MemoryPlan.WATCH_EVENTS.bytes());

  public WatchSettings {
    Bounds.check("watchersMax", watchersMax, 1, 1_000_000);
    Bounds.check("watchersPerUser", watchersPerUser, 1, 1_000_000);
    Bounds.check("progress", progress);
  }
}
