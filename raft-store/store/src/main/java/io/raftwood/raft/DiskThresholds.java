package io.raftwood.raft;

/**
 * The thresholds between {@link DiskSpace} levels. A level is left only at a quarter more free
 * space than its threshold, so that it does not flap. Immutable.
 *
 * <p>On a small file system no threshold is above a share of it: a half for {@link
 * DiskSpace#SHORT}, a quarter for {@link DiskSpace#FULL}. {@link DiskSpace#EXHAUSTED} begins at a
 * quarter of what {@code FULL} begins at.
 *
 * @param alarmFreeBytes below so many free bytes there is {@link DiskSpace#SHORT}; 0 = never
 * @param minFreeBytes below so many free bytes there is {@link DiskSpace#FULL}; 0 = never
 * @param quotaBytes from so many used bytes on there is {@code FULL}, from nine tenths on {@code
 *     SHORT}; 0 = without bound
 */
public record DiskThresholds(long alarmFreeBytes, long minFreeBytes, long quotaBytes) {
  private static final int ALARM_SHARE = 2;
  private static final int MIN_SHARE = 4;
  private static final int EXHAUSTED_SHARE = 4;
  private static final int SLACK_SHARE = 4;

  /** The minimum free space that compactions leave for the log. */
  private static final long WRITERS_BYTES = 4 << 20;

  private static final double QUOTA_SHORT = 0.90;
  private static final double QUOTA_SHORT_OVER = 0.85;
  private static final double QUOTA_FULL_OVER = 0.95;

  public DiskThresholds {
    if (alarmFreeBytes < minFreeBytes || minFreeBytes < 0 || quotaBytes < 0) {
      throw new IllegalArgumentException(
          "alarm " + alarmFreeBytes + ", minimum " + minFreeBytes + ", quota " + quotaBytes);
    }
  }

  /**
   * A measurement of a disk.
   *
   * @param freeBytes available to this process
   * @param usedBytes counted against the quota; ignored without one
   */
  public record Disk(long freeBytes, long totalBytes, long usedBytes) {}

  /** The level of {@code disk}, whose previous level was {@code before}. */
  public DiskSpace judge(DiskSpace before, Disk disk) {
    DiskSpace least = DiskSpace.AMPLE;
    for (DiskSpace space : DiskSpace.values()) {
      if (space != DiskSpace.AMPLE && begun(space, disk, before.atMost(space))) {
        least = space;
      }
    }
    return least;
  }

  private boolean begun(DiskSpace space, Disk disk, boolean entered) {
    long threshold = freeThreshold(space, disk.totalBytes());
    long free = entered ? threshold + threshold / SLACK_SHARE : threshold;
    return disk.freeBytes() < free
        || quotaBytes > 0 && disk.usedBytes() >= quotaShare(space, entered) * quotaBytes;
  }

  /** Below so many free bytes a disk of {@code totalBytes} has no more than {@code space}. */
  public long freeThreshold(DiskSpace space, long totalBytes) {
    long full = Math.min(minFreeBytes, totalBytes / MIN_SHARE);
    switch (space) {
      case AMPLE:
        return Long.MAX_VALUE;
      case SHORT:
        return Math.max(full, Math.min(alarmFreeBytes, totalBytes / ALARM_SHARE));
      case FULL:
        return full;
      default:
        return full / EXHAUSTED_SHARE;
    }
  }

  /** Bytes that can be added to {@code disk} before it is {@link DiskSpace#SHORT}; 0 or more. */
  public long ampleBytes(Disk disk) {
    long free = disk.freeBytes() - freeThreshold(DiskSpace.SHORT, disk.totalBytes());
    long ofQuota = (long) (QUOTA_SHORT * quotaBytes) - disk.usedBytes();
    return Math.max(0, quotaBytes == 0 ? free : Math.min(free, ofQuota));
  }

  /** Bytes that can be added to {@code disk} before it is {@link DiskSpace#FULL}; 0 or more. */
  public long spareBytes(Disk disk) {
    long free = disk.freeBytes() - freeThreshold(DiskSpace.FULL, disk.totalBytes());
    return Math.max(0, quotaBytes == 0 ? free : Math.min(free, quotaBytes - disk.usedBytes()));
  }

  /**
   * Bytes of {@code disk} that compactions may use without failing a write that {@code space}
   * allows. On a full disk they get the reserve, since only they can free space.
   */
  public long compactionBytes(DiskSpace space, Disk disk) {
    return Math.max(
        0,
        space.atMost(DiskSpace.FULL)
            ? disk.freeBytes() - freeThreshold(DiskSpace.EXHAUSTED, disk.totalBytes())
            : spareBytes(disk) - WRITERS_BYTES);
  }

  /** The quota is a soft limit: deletes go on beyond it. */
  private static double quotaShare(DiskSpace space, boolean entered) {
    switch (space) {
      case SHORT:
        return entered ? QUOTA_SHORT_OVER : QUOTA_SHORT;
      case FULL:
        return entered ? QUOTA_FULL_OVER : 1;
      default:
        return Double.POSITIVE_INFINITY;
    }
  }
}
