package io.raftwood.server.disk;

import io.raftwood.admin.NodeStats;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.DiskThresholds;
import io.raftwood.raft.DiskThresholds.Disk;
import java.util.Locale;

/**
 * The explanation of a low disk space level: free space or quota, with the figures.
 *
 * @param thresholds of this node; others are taken to have the same
 */
public record LowDiskMessage(DiskThresholds thresholds) {
  private static final double MIB = 1 << 20;

  /** The message for this node's {@code disk}, whose level is {@code space}. */
  public String of(DiskSpace space, Disk disk) {
    boolean free =
        new DiskThresholds(thresholds.alarmFreeBytes(), thresholds.minFreeBytes(), 0)
            .judge(space, disk)
            .atMost(space);
    return free || thresholds.quotaBytes() == 0
        ? free(space, disk)
        : String.format(
            Locale.ROOT,
            "%s: %s of disk.quota (%s) used; the file system has %s free",
            space.token(),
            shown(disk.usedBytes()),
            shown(thresholds.quotaBytes()),
            shown(disk.freeBytes()));
  }

  /** The message for another node, which reports free space and level, but not its quota usage. */
  public String of(NodeStats figures) {
    DiskSpace space = figures.space();
    Disk disk = new Disk(figures.diskFreeBytes(), figures.diskTotalBytes(), 0);
    boolean free = disk.freeBytes() < 2 * thresholds.freeThreshold(space, disk.totalBytes());
    return free
        ? free(space, disk)
        : String.format(
            Locale.ROOT,
            "%s: it has reached a threshold of its disk.quota%s; the file system has %s free",
            space.token(),
            thresholds.quotaBytes() == 0 ? "" : " (here " + shown(thresholds.quotaBytes()) + ")",
            shown(disk.freeBytes()));
  }

  private String free(DiskSpace space, Disk disk) {
    return String.format(
        Locale.ROOT,
        "%s: %s of %s free; the threshold is %s (%s)",
        space.token(),
        shown(disk.freeBytes()),
        shown(disk.totalBytes()),
        shown(thresholds.freeThreshold(space, disk.totalBytes())),
        space == DiskSpace.SHORT ? "disk.alarm-free" : "disk.min-free");
  }

  private static String shown(long bytes) {
    return String.format(Locale.ROOT, "%.1f MiB", bytes / MIB);
  }
}
