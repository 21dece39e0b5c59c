package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.MIB;

import io.raftwood.memory.MemoryPlan;

/** Settings of the watch service. */
public record WatchConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Long> MEMORY =
      SECTION.add(
          "watch.memory",
          SettingTypes.bytes(MIB, 64 * GIB),
          MemoryPlan.WATCH_BUFFER.bytes() / MIB + "MiB",
          "Java heap for the watch buffer, shared equally by the groups. A watcher can resume"
              + " as far back as it reaches: about 100,000 changes with names and values of 100"
              + " bytes.");

  public long memory() {
    return values.get(MEMORY);
  }

  public static final Setting<Long> EVENT_MEMORY =
      SECTION.add(
          "watch.event-memory",
          SettingTypes.bytes(16 * MIB, 64 * GIB),
          MemoryPlan.EVENT_BUFFER.bytes() / MIB + "MiB",
          "Java heap for the newest published messages and events of Redis keys, of all groups"
              + " together: about 200,000 events with keys of 30 bytes.");

  public long eventMemory() {
    return values.get(EVENT_MEMORY);
  }

  public static final Setting<Integer> WATCHERS_MAX =
      SECTION.add(
          "watch.watchers-max",
          SettingTypes.integer(1, 1_000_000),
          "3000",
          "Maximum number of watches on this node; further ones are rejected"
              + " (too-many-watchers). Each needs a connection: see http.connections-max.");

  public int watchersMax() {
    return values.get(WATCHERS_MAX);
  }

  public static final Setting<Integer> WATCHERS_PER_USER =
      SECTION.add(
          "watch.watchers-per-user",
          SettingTypes.integer(0, 1_000_000),
          "0",
          "Maximum number of watches of one user, if authentication is enabled; 0 = 90% of"
              + " watch.watchers-max.");

  public int watchersPerUser() {
    return values.get(WATCHERS_PER_USER);
  }
}
