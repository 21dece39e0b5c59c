package io.raftwood.server.config;

import java.time.Duration;

/** What a node keeps for point-in-time recovery. */
public record HistoryConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Duration> RETENTION =
      SECTION.add(
          "history.retention",
          SettingTypes.duration(Duration.ZERO, Duration.ofDays(365)),
          "0ms",
          "How far back 'backup save --at' can reach. The node keeps older snapshots and its log for"
              + " that long, deleted data included. 0 = off; setting it deletes the history.");

  public Duration retention() {
    return values.get(RETENTION);
  }

  public boolean enabled() {
    return !retention().isZero();
  }

  public static final Setting<Long> MAX_BYTES =
      SECTION.add(
          "history.max-bytes",
          SettingTypes.bytes(Units.MIB, 1L << 50),
          "10GiB",
          "The most disk space for files that only history holds, for all groups of the node, not"
              + " counting each replica's largest snapshot. Beyond it, the oldest history is dropped"
              + " and an alarm is raised.");

  public long maxBytes() {
    return values.get(MAX_BYTES);
  }
}
