package io.raftwood.server.config;

/** How much of its disk the node leaves free. */
public record DiskConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  private static final long TIB = 1L << 40;

  public static final Setting<Long> ALARM_FREE =
      SECTION.add(
          "disk.alarm-free",
          SettingTypes.bytes(0, 1024 * TIB),
          "2GiB",
          "There is an alarm while the data directory's file system has less than this free. On a"
              + " small file system half of its size counts instead. At least disk.min-free.");

  public long alarmFree() {
    return values.get(ALARM_FREE);
  }

  public static final Setting<Long> MIN_FREE =
      SECTION.add(
          "disk.min-free",
          SettingTypes.bytes(0, 1024 * TIB),
          "512MiB",
          "Writes that add data are refused (disk-full) while less than this is free. Below a"
              + " quarter of it deletes are refused, too. On a small file system a quarter of its"
              + " size counts instead. 0B = never.");

  public long minFree() {
    return values.get(MIN_FREE);
  }

  public static final Setting<Long> QUOTA =
      SECTION.add(
          "disk.quota",
          SettingTypes.bytes(0, 1024 * TIB),
          "0B",
          "Writes that add data are refused (disk-full) once the files of the data directory take"
              + " this many bytes; deletes go on. There is an alarm from nine tenths on. 0B = no"
              + " quota.");

  public long quota() {
    return values.get(QUOTA);
  }

  /** Checks that the alarm comes first. */
  public DiskConfig {
    long alarmFree = values.get(ALARM_FREE);
    long minFree = values.get(MIN_FREE);
    if (alarmFree < minFree) {
      throw new ConfigException(
          "disk.alarm-free: '"
              + Units.formatBytes(alarmFree)
              + "' is below disk.min-free, "
              + Units.formatBytes(minFree));
    }
  }
}
