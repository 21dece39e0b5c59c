package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.raftwood.storage.DamagedSnapshotException;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the files of the stored snapshot again, one at a time, and compares them with its manifest:
 * a new snapshot reads only new files. Most of them are the tablet's, too.
 *
 * <p>A pass takes half the interval, so that a file that misses one is read by the end of the next.
 * Its order is random, so that a node that is restarted often does not always read the same files.
 */
public final class SnapshotScrub implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotScrub.class);

  private final ChecksummedSnapshots snapshots;
  private final long passNanos;
  private final BiConsumer<Path, String> damaged;
  private final Executor background;
  private final LongSupplier nanoClock;
  private final AtomicBoolean busy = new AtomicBoolean();
  private final AtomicLong readBytes = new AtomicLong();
  private final List<String> unread = new ArrayList<>();
  private long stepNanos;
  private volatile long dueNanos;
  private boolean closed;

  /**
   * Reads every file within {@code interval}.
   *
   * @param damaged is given a file that does not match, and what is wrong with it
   */
  public SnapshotScrub(
      ChecksummedSnapshots snapshots,
      Duration interval,
      BiConsumer<Path, String> damaged,
      Executor background,
      LongSupplier nanoClock) {
    this.snapshots = snapshots;
    this.passNanos = interval.toNanos() / 2;
    this.damaged = damaged;
    this.background = background;
    this.nanoClock = nanoClock;
    dueNanos = nanoClock.getAsLong();
  }

  /** Called several times a second; does not block. */
  public void tick() {
    if (nanoClock.getAsLong() - dueNanos >= 0 && busy.compareAndSet(false, true)) {
      background.execute(this::step);
    }
  }

  /** Bytes that were read since the replica started. */
  public long readBytes() {
    return readBytes.get();
  }

  private synchronized void step() {
    try {
      if (closed) {
        return;
      }
      if (!unread.isEmpty()) {
        String name = unread.removeLast();
        withSnapshot(name, tablet -> readBytes.addAndGet(SnapshotManifest.verify(tablet, name)));
      }
      if (unread.isEmpty()) {
        withSnapshot(
            SnapshotManifest.FILE_NAME,
            tablet -> unread.addAll(SnapshotManifest.read(tablet).files().keySet()));
        Collections.shuffle(unread);
        stepNanos = passNanos / Math.max(1, unread.size());
      }
      dueNanos += stepNanos;
    } finally {
      busy.set(false);
    }
  }

  private void withSnapshot(String name, Consumer<Path> reading) {
    if (snapshots.getLastSnapshotIndex() == 0) {
      return;
    }
    // Open, so that JRaft does not delete it meanwhile.
    try (SnapshotReader reader = snapshots.tryOpen()) {
      if (reader == null) {
        throw new IOException("JRaft does not open it");
      }
      Path tablet = Path.of(reader.getPath(), SnapshotFiles.TABLET);
      try {
        reading.accept(tablet);
      } catch (DamagedSnapshotException e) {
        damaged.accept(tablet.resolve(e.file()), e.getMessage());
      }
    } catch (IOException | StorageException e) {
      // Says nothing of the content: the process may be out of file descriptors.
      LOG.warn("cannot scrub {} of a stored snapshot", name, e);
    }
  }

  /** Waits for the file that is being read: the caller may delete the snapshot next. */
  @Override
  public synchronized void close() {
    closed = true;
  }
}
