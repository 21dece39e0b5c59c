package io.raftwood.server.disk;

import io.raftwood.raft.DiskThresholds.Disk;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Measures the file system of a data directory, and, where a quota asks for it, what the directory
 * itself holds. May block as long as the file system does. Thread-safe: callers share a walk.
 */
public final class DiskMeter implements Supplier<Optional<Disk>> {
  private static final long WALK_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int EAGER_PART = 5;

  private final Path directory;
  private final File file;
  private final boolean walks;
  private final LongSupplier nanoClock;
  private final boolean eager;
  private long pauseNanos = WALK_NANOS;
  private boolean walked;
  private long walkedNanos;
  private long used;
  private long freeAtWalk;

  /**
   * Measures {@code directory}.
   *
   * @param walks whether the bytes used are wanted; that takes a walk of all files, so they are up
   *     to two seconds old
   */
  public DiskMeter(Path directory, boolean walks, LongSupplier nanoClock) {
    this(directory, walks, nanoClock, false);
  }

  /** A meter that spends up to a fifth of the time on keeping the bytes used fresh. */
  public static DiskMeter eager(Path directory, boolean walks) {
    return new DiskMeter(directory, walks, System::nanoTime, true);
  }

  private DiskMeter(Path directory, boolean walks, LongSupplier nanoClock, boolean eager) {
    this.eager = eager;
    this.directory = directory;
    this.file = directory.toFile();
    this.walks = walks;
    this.nanoClock = nanoClock;
  }

  /** The current figures; empty if the file system reports none. */
  @Override
  public synchronized Optional<Disk> get() {
    long total = file.getTotalSpace();
    long now = nanoClock.getAsLong();
    long free = file.getUsableSpace();
    // While the free space stays the same, the files have hardly changed.
    long pause = free == freeAtWalk ? WALK_NANOS : pauseNanos;
    if (walks && (!walked || now - walkedNanos >= pause)) {
      freeAtWalk = free;
      used = bytesBelow(directory);
      walked = true;
      walkedNanos = now;
      if (eager) {
        pauseNanos = Math.min(WALK_NANOS, EAGER_PART * (nanoClock.getAsLong() - now));
      }
    }
    return total <= 0 ? Optional.empty() : Optional.of(new Disk(free, total, used));
  }

  /** Hard links count once: snapshots share most of their files with the tablet. */
  private static long bytesBelow(Path directory) {
    Sizes sizes = new Sizes();
    try {
      Files.walkFileTree(directory, sizes);
    } catch (IOException e) {
      // Files come and go while they are counted; what was found so far stands.
    }
    return sizes.bytes;
  }

  private static final class Sizes extends SimpleFileVisitor<Path> {
    private final Set<Object> seen = new HashSet<>();
    private long bytes;

    @Override
    public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
      Object key = attributes.fileKey();
      if (key == null || seen.add(key)) {
        bytes += attributes.size();
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path path, IOException gone) {
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path path, IOException gone) {
      return FileVisitResult.CONTINUE;
    }
  }
}
