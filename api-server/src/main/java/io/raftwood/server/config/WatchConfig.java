package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.MIB;

/** What this node does for those who watch changes. */
public record WatchConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Long> MEMORY =
      SECTION.add(
          "watch.memory",
          SettingTypes.bytes(MIB, 64 * GIB),
          "32MiB",
          "Part of the Java heap for the newest changes, shared equally by the groups. A client"
              + " that was away can go on as far back as they reach: some 100,000 changes with"
              + " names and values of 100 bytes.");

  public long memory() {
    return values.get(MEMORY);
  }

  public static final Setting<Integer> WATCHERS_MAX =
      SECTION.add(
          "watch.watchers-max",
          SettingTypes.integer(1, 1_000_000),
          "3000",
          "Most requests that watch changes at this node; further ones are refused"
              + " (too-many-watchers). Each has a connection: see http.connections-max.");

  public int watchersMax() {
    return values.get(WATCHERS_MAX);
  }

  public static final Setting<Integer> WATCHERS_PER_USER =
      SECTION.add(
          "watch.watchers-per-user",
          SettingTypes.integer(0, 1_000_000),
          "0",
          "Most of them from one user, where users are asked for their names; 0 = nine tenths of"
              + " watch.watchers-max.");

  public int watchersPerUser() {
    return values.get(WATCHERS_PER_USER);
  }
}
