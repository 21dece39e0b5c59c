package io.raftwood.server.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How closely the hustdb API follows the original.
 *
 * @param strict whether the original's answers win where they differ from ours
 * @param decodeVal whether the query parameter {@code val} is percent-decoded
 * @param publicPem file with the public key for the ids of {@code set_table}
 * @param syncLagEntries a voter that is more entries behind is named by {@code Sync}
 * @param syncLagTime so is one that is longer behind, or silent
 */
public record HustdbConfig(
    boolean strict,
    boolean decodeVal,
    Optional<Path> publicPem,
    long syncLagEntries,
    Duration syncLagTime) {
  public static final Setting<Boolean> STRICT =
      new Setting<>(
          "hustdb.strict",
          SettingTypes.flag(),
          "false",
          "Answers exactly as the original hustdb does, also where the default answer is more"
              + " precise: see [outcomes](api/outcomes.md).");

  public static final Setting<Boolean> DECODE_VAL =
      new Setting<>(
          "hustdb.decode-val",
          SettingTypes.flag(),
          "false",
          "Percent-decodes the query parameter val. The original takes it as it is.");

  public static final Setting<Optional<Path>> PUBLIC_PEM =
      new Setting<>(
          "hustdb.public-pem",
          SettingTypes.optionalPath(),
          "",
          "PEM file with an RSA-2048 public key, which set_table encrypts its ids with. Empty ="
              + " set_table gives no ids.");

  public static final Setting<Integer> SYNC_LAG_ENTRIES =
      new Setting<>(
          "hustdb.sync-lag-entries",
          SettingTypes.integer(1, 1_000_000_000),
          "10000",
          "Answers to writes name a voter in the header Sync while it is more log entries behind"
              + " than this.");

  public static final Setting<Duration> SYNC_LAG_TIME =
      new Setting<>(
          "hustdb.sync-lag-time",
          SettingTypes.duration(Duration.ofSeconds(1), Duration.ofMinutes(10)),
          "3s",
          "Answers to writes also name a voter that has been silent, or has lacked committed"
              + " entries, for longer than this. Voters report twice a second.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL =
      List.of(STRICT, DECODE_VAL, PUBLIC_PEM, SYNC_LAG_ENTRIES, SYNC_LAG_TIME);
}
