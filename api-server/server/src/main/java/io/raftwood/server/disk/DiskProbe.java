package io.raftwood.server.disk;

import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.DiskWatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and syncs one block a second, so that a stall shows also while clients only read. The file
 * has no name once it is open.
 */
public final class DiskProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("disk-probe"));
  private final ByteBuffer block = ByteBuffer.allocate(4096);
  private final Path path;
  private final DiskWatch watch;
  private Optional<FileChannel> file = Optional.empty();

  public DiskProbe(Path directory, DiskWatch watch) {
    path = directory.resolve("probe");
    this.watch = watch;
  }

  public void start() {
    var unused =
        thread.scheduleWithFixedDelay(() -> watch.time(0, this::write), 1, 1, TimeUnit.SECONDS);
  }

  /** A disk that fails has responded. The replicas' own writes decide what follows from that. */
  private boolean write() {
    try {
      if (file.isEmpty()) {
        file =
            Optional.of(
                FileChannel.open(
                    path,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE));
      }
      file.get().write(block.clear(), 0);
      file.get().force(false);
      return true;
    } catch (IOException e) {
      LOG.debug("cannot write {}", path, e);
      return false;
    }
  }

  private void closeFile() {
    try {
      if (file.isPresent()) {
        file.get().close();
      }
    } catch (IOException e) {
      LOG.debug("cannot close {}", path, e);
    }
  }

  /** Does not wait for a write in progress. Idempotent. */
  @Override
  public void close() {
    if (!thread.isShutdown()) {
      thread.execute(this::closeFile);
      thread.shutdown();
    }
  }
}
