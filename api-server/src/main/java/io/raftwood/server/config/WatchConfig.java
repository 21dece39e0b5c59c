package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.MIB;

import java.util.List;

/**
 * What this node does for those who watch changes.
 *
 * @param memory for the newest changes, in bytes
 * @param watchersMax requests that watch; further ones are refused
 * @param watchersPerUser those of one user; 0 = nine tenths of {@code watchersMax}
 */
public record WatchConfig(long memory, int watchersMax, int watchersPerUser) {

  public static final Setting<Long> MEMORY =
      new Setting<>(
          "watch.memory",
          SettingTypes.bytes(MIB, 64 * GIB),
          "32MiB",
          "Part of the Java heap for the newest changes, shared equally by the groups. A client"
              + " that was away can go on as far back as they reach: some 100,000 changes with"
              + " names and values of 100 bytes.");

  public static final Setting<Integer> WATCHERS_MAX =
      new Setting<>(
          "watch.watchers-max",
          SettingTypes.integer(1, 1_000_000),
          "3000",
          "Most requests that watch changes at this node; further ones are refused"
              + " (too-many-watchers). Each has a connection: see http.connections-max.");

  public static final Setting<Integer> WATCHERS_PER_USER =
      new Setting<>(
          "watch.watchers-per-user",
          SettingTypes.integer(0, 1_000_000),
          "0",
          "Most of them from one user, where users are asked for their names; 0 = nine tenths of"
              + " watch.watchers-max.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(MEMORY, WATCHERS_MAX, WATCHERS_PER_USER);

  /** Checks the ranges. */
  public WatchConfig {
    MEMORY.require(memory);
    WATCHERS_MAX.require(watchersMax);
    WATCHERS_PER_USER.require(watchersPerUser);
  }
}
