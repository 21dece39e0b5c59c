package io.raftwood.server.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Settings of the hustdb API, including how closely it follows the original. */
public record HustdbConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Boolean> STRICT =
      SECTION.add(
          "hustdb.strict",
          SettingTypes.flag(),
          "false",
          "Responds exactly as the original hustdb does, also where the default response is more"
              + " precise: see [outcomes](../api/outcomes.md).");

  public boolean strict() {
    return values.get(STRICT);
  }

  public static final Setting<Boolean> DECODE_VAL =
      SECTION.add(
          "hustdb.decode-val",
          SettingTypes.flag(),
          "false",
          "Percent-decodes the query parameter val. The original takes it as it is.");

  public boolean decodeVal() {
    return values.get(DECODE_VAL);
  }

  public static final Setting<Optional<Path>> PUBLIC_PEM =
      SECTION.add(
          "hustdb.public-pem",
          SettingTypes.optionalPath(),
          "",
          "PEM file with an RSA-2048 public key, which set_table encrypts its ids with. Empty ="
              + " set_table gives no ids.");

  public Optional<Path> publicPem() {
    return values.get(PUBLIC_PEM);
  }

  public static final Setting<Integer> SYNC_LAG_ENTRIES =
      SECTION.add(
          "hustdb.sync-lag-entries",
          SettingTypes.integer(1, 1_000_000_000),
          "10000",
          "Responses to writes name a voter in the Sync header while its replication lag exceeds"
              + " this many log entries.");

  public int syncLagEntries() {
    return values.get(SYNC_LAG_ENTRIES);
  }

  public static final Setting<Duration> SYNC_LAG_TIME =
      SECTION.add(
          "hustdb.sync-lag-time",
          SettingTypes.duration(Duration.ofSeconds(1), Duration.ofMinutes(10)),
          "3s",
          "Responses to writes also name a voter that has been silent, or has lacked committed"
              + " entries, for longer than this. Voters report twice a second.");

  public Duration syncLagTime() {
    return values.get(SYNC_LAG_TIME);
  }
}
