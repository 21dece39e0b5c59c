package io.raftwood.server.disk;

import io.raftwood.admin.NodeStats;
import io.raftwood.concurrent.Daemons;
import io.raftwood.concurrent.Ticks;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.DiskThresholds;
import io.raftwood.raft.DiskThresholds.Disk;
import io.raftwood.server.settings.BuildVersion;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The monitor of the data directory's disk. It has its own thread, so that a hanging disk blocks
 * nothing else, and logs changes of the free space level. Getters return the last measurement.
 * Thread-safe.
 */
public final class DiskGuard implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskGuard.class);
  private static final long LOOK_MILLIS = 250;
  private static final long REMARK_MILLIS = 500;
  private static final double MIB = 1 << 20;

  private final DiskThresholds thresholds;
  private final Supplier<Optional<Disk>> meter;
  private final Supplier<Optional<Disk>> fresh;
  private final Consumer<DiskSpace> onLook;
  private final String version = BuildVersion.text();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("disk-guard"));

  private volatile State state = new State(new Disk(0, 0, 0), DiskSpace.AMPLE);

  /** The last measurement and its level. */
  private record State(Disk disk, DiskSpace space) {}

  /**
   * Watches {@code directory}.
   *
   * @param onLook receives the free space level after each measurement, on the guard's thread
   */
  public static DiskGuard of(
      Path directory, DiskThresholds thresholds, Consumer<DiskSpace> onLook) {
    boolean walks = thresholds.quotaBytes() > 0;
    return new DiskGuard(
        thresholds,
        new DiskMeter(directory, walks, System::nanoTime),
        DiskMeter.eager(directory, walks),
        onLook);
  }

  public DiskGuard(
      DiskThresholds thresholds, Supplier<Optional<Disk>> meter, Consumer<DiskSpace> onLook) {
    this(thresholds, meter, meter, onLook);
  }

  private DiskGuard(
      DiskThresholds thresholds,
      Supplier<Optional<Disk>> meter,
      Supplier<Optional<Disk>> fresh,
      Consumer<DiskSpace> onLook) {
    this.fresh = fresh;
    this.thresholds = thresholds;
    this.meter = meter;
    this.onLook = onLook;
  }

  /** Measures now, on this thread, and then four times a second until closed. */
  public void start() {
    look();
    Ticks.every(thread, LOOK_MILLIS, this::lookOrSay);
  }

  private void lookOrSay() {
    try {
      look();
    } catch (RuntimeException e) {
      LOG.error("the free disk space cannot be measured", e);
    }
  }

  /** Measures once; keeps the previous state if the disk reports nothing. */
  void look() {
    State before = state;
    Optional<Disk> disk = meter.get();
    if (disk.isPresent()) {
      State now = new State(disk.get(), thresholds.judge(before.space(), disk.get()));
      state = now;
      if (now.space() != before.space()) {
        say(before.space(), now);
      }
    }
    onLook.accept(state.space());
  }

  private void say(DiskSpace before, State now) {
    switch (now.space()) {
      case AMPLE:
        LOG.info("disk: there is enough free space again ({})", figures(now));
        break;
      case SHORT:
        if (before == DiskSpace.AMPLE) {
          LOG.warn("DISK SHORT: {}; see docs/operations/runbook.md, Disk full", figures(now));
        } else {
          LOG.info("disk: writes that add data are accepted again ({})", figures(now));
        }
        break;
      case FULL:
        LOG.error(
            "DISK FULL: {}; this node has no space for writes that add data, deletes and reads"
                + " still work; see docs/operations/runbook.md, Disk full",
            figures(now));
        break;
      default:
        LOG.error(
            "DISK EXHAUSTED: {}; this node has no space for any write, deletes included; see"
                + " docs/operations/runbook.md, Disk full",
            figures(now));
        break;
    }
  }

  private String figures(State now) {
    Disk disk = now.disk();
    String text = shown(disk.freeBytes()) + " of " + shown(disk.totalBytes()) + " free";
    return thresholds.quotaBytes() == 0
        ? text
        : text + ", " + shown(disk.usedBytes()) + " of the quota's " + quota() + " used";
  }

  private String quota() {
    return shown(thresholds.quotaBytes());
  }

  private static String shown(long bytes) {
    return String.format(Locale.ROOT, "%.1f MiB", bytes / MIB);
  }

  /** The build's version and the disk figures, for this node's reports. */
  public NodeStats figures() {
    State now = state;
    return new NodeStats(version, now.disk().freeBytes(), now.disk().totalBytes(), now.space());
  }

  /** Explains the current free space level, with the figures. */
  public String reason() {
    State now = state;
    return reasons().of(now.space(), now.disk());
  }

  /** Explains the free space levels of other nodes. */
  public LowDiskMessage reasons() {
    return new LowDiskMessage(thresholds);
  }

  /**
   * A suffix for a fault's message if the disk is full, else empty. Measures again, since the disk
   * may have filled up since the last measurement; waits only briefly for a disk that hangs.
   */
  public String remark() {
    try {
      thread.submit(this::lookOrSay).get(REMARK_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      LOG.warn("the disk did not respond: these values are from the last measurement");
    }
    State now = state;
    return now.space().atMost(DiskSpace.FULL) ? "; the disk is full (" + figures(now) + ")" : "";
  }

  public DiskSpace space() {
    return state.space();
  }

  /** Bytes that can be added before writes are rejected. */
  public long spareBytes() {
    return thresholds.spareBytes(state.disk());
  }

  /** How many bytes compactions may still take. Measures anew, and may block. */
  public long compactionBytes() {
    return fresh
        .get()
        .map(disk -> thresholds.compactionBytes(space(), disk))
        .orElse(Long.MAX_VALUE);
  }

  /** Bytes that can be added before space is short. Measures anew, and may block. */
  public long ampleBytes() {
    return fresh.get().map(thresholds::ampleBytes).orElse(Long.MAX_VALUE);
  }

  Disk disk() {
    return state.disk();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
