package io.raftwood.server.config;

import java.util.List;

/**
 * How much of its disk the node leaves free.
 *
 * @param alarmFree below so many free bytes there is an alarm
 * @param minFree below so many free bytes nothing is added, 0 = never so
 * @param quota from so many bytes in the data directory on nothing is added, 0 = no quota
 */
public record DiskConfig(long alarmFree, long minFree, long quota) {
  private static final long TIB = 1L << 40;

  public static final Setting<Long> ALARM_FREE =
      new Setting<>(
          "disk.alarm-free",
          SettingTypes.bytes(0, 1024 * TIB),
          "2GiB",
          "There is an alarm while the data directory's file system has less than this free. On a"
              + " small file system half of its size counts instead. At least disk.min-free.");

  public static final Setting<Long> MIN_FREE =
      new Setting<>(
          "disk.min-free",
          SettingTypes.bytes(0, 1024 * TIB),
          "512MiB",
          "Writes that add data are refused (disk-full) while less than this is free. Below a"
              + " quarter of it deletes are refused, too. On a small file system a quarter of its"
              + " size counts instead. 0B = never.");

  public static final Setting<Long> QUOTA =
      new Setting<>(
          "disk.quota",
          SettingTypes.bytes(0, 1024 * TIB),
          "0B",
          "Writes that add data are refused (disk-full) once the files of the data directory take"
              + " this many bytes; deletes go on. There is an alarm from nine tenths on. 0B = no"
              + " quota.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(ALARM_FREE, MIN_FREE, QUOTA);

  /** Checks the ranges and that the alarm comes first. */
  public DiskConfig {
    ALARM_FREE.require(alarmFree);
    MIN_FREE.require(minFree);
    QUOTA.require(quota);
    if (alarmFree < minFree) {
      throw new ConfigException(
          "disk.alarm-free: '"
              + Units.formatBytes(alarmFree)
              + "' is below disk.min-free, "
              + Units.formatBytes(minFree));
    }
  }
}
