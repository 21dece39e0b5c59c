package io.raftwood.server.config;

/** Thresholds for free disk space, and the quota. */
public record DiskConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  private static final long TIB = 1L << 40;

  public static final Setting<Long> ALARM_FREE =
      SECTION.add(
          "disk.alarm-free",
          SettingTypes.bytes(0, 1024 * TIB),
          "2GiB",
          "An alarm is raised while the data directory's file system has less free space than"
              + " this, or than half of its size if that is smaller. At least disk.min-free.");

  public long alarmFree() {
    return values.get(ALARM_FREE);
  }

  public static final Setting<Long> MIN_FREE =
      SECTION.add(
          "disk.min-free",
          SettingTypes.bytes(0, 1024 * TIB),
          "512MiB",
          "Writes that add data are rejected (disk-full) while there is less free space than"
              + " this, or than a quarter of the file system's size if that is smaller. Below a"
              + " quarter of the threshold, deletes are rejected too. 0B = never.");

  public long minFree() {
    return values.get(MIN_FREE);
  }

  public static final Setting<Long> QUOTA =
      SECTION.add(
          "disk.quota",
          SettingTypes.bytes(0, 1024 * TIB),
          "0B",
          "Writes that add data are rejected (disk-full) once the data directory reaches this"
              + " size; deletes still work. An alarm is raised at 90%. 0B = no quota.");

  public long quota() {
    return values.get(QUOTA);
  }

  /** Checks that the alarm is raised before writes are rejected. */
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
