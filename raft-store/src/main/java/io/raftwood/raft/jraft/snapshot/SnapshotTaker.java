package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.raftwood.raft.FaultHandler;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletClosedException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the snapshots of one replica, those that are due and those that are asked for.
 *
 * <p>Nothing is applied while a checkpoint is taken, and it flushes: so most is flushed before,
 * when only a background thread waits for the disk. A snapshot keeps the files that the tablet has
 * then: so what deleted rows take in them is freed before, too. Thread-safe.
 */
public final class SnapshotTaker {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

  /** Less is never worth a compaction. */
  private static final long USELESS_BYTES_MIN = 1 << 20;

  private static final long USELESS_BYTES_USUAL = 16 << 20;

  /** Rewritten in some seconds. */
  private static final long PROMPT_BYTES_MAX = 512 << 20;

  private final String group;
  private final Supplier<Tablet> tablet;
  private final Consumer<Closure> node;
  private final FaultHandler faults;
  private final Executor background;
  private final LongSupplier storedBytes;
  private volatile boolean wasteful;

  /** How much is done to free space. */
  public enum Cleanup {
    /** Whatever it takes, once a quarter of the files is useless. */
    USUAL(USELESS_BYTES_USUAL, 4),
    /** Once anything worth mentioning is. */
    THOROUGH(USELESS_BYTES_MIN, 20),
    /** The same for somebody who waits: what would take long is left for later. */
    PROMPT(USELESS_BYTES_MIN, 20),
    /** Whatever the estimate says: its sample can miss many small deleted rows. */
    COMPLETE(0, 1);

    private final long bytesMin;
    private final int part;

    Cleanup(long bytesMin, int part) {
      this.bytesMin = bytesMin;
      this.part = part;
    }

    private boolean pays(long useless, long all) {
      return this == COMPLETE || useless >= bytesMin && useless * part >= all;
    }
  }

  /**
   * A taker that has not begun.
   *
   * @param tablet the present one
   * @param storedBytes how large the last snapshot is
   * @param node begins JRaft's own part of a snapshot
   * @param background may wait for disks
   */
  public SnapshotTaker(
      String group,
      Supplier<Tablet> tablet,
      LongSupplier storedBytes,
      Consumer<Closure> node,
      FaultHandler faults,
      Executor background) {
    this.group = group;
    this.tablet = tablet;
    this.storedBytes = storedBytes;
    this.node = node;
    this.faults = faults;
    this.background = background;
  }

  /**
   * Begins a snapshot; does not block. {@code done} is told how it went, by any thread: {@link
   * RaftError#EBUSY} says that another one is under way, or that a tablet is being replaced.
   */
  public void take(Cleanup effort, Closure done) {
    background.execute(
        () -> {
          if (done(this::compact, effort)) {
            node.accept(done);
          } else {
            done.run(new Status(RaftError.EBUSY, "its tablet is closed or being replaced"));
          }
        });
  }

  /** Begins to write what the tablet has in memory, and to look for waste; does not block. */
  public void flush(Cleanup effort) {
    background.execute(() -> done(this::look, effort));
  }

  /** Whether a snapshot would free so much that it should be taken for that. */
  public boolean isWasteful() {
    return wasteful;
  }

  private void compact(Tablet present, Cleanup effort) {
    long useless = present.uselessBytes();
    long disk = present.figures().diskBytes();
    boolean pays = effort.pays(useless, disk);
    wasteful = pays && effort == Cleanup.PROMPT && disk - useless > PROMPT_BYTES_MAX;
    if (pays && !wasteful) {
      present.freeUseless();
    }
  }

  /** The last snapshot also keeps files that RocksDB has replaced by smaller ones by itself. */
  private void look(Tablet present, Cleanup effort) {
    long disk = present.figures().diskBytes();
    long stored = storedBytes.getAsLong();
    long useless = present.uselessBytes() + Math.max(0, stored - disk);
    wasteful = effort.pays(useless, Math.max(disk, stored));
  }

  /** Returns whether the tablet is open and sound. */
  private boolean done(BiConsumer<Tablet, Cleanup> work, Cleanup effort) {
    try {
      Tablet present = tablet.get();
      present.flush();
      work.accept(present, effort);
      return true;
    } catch (TabletClosedException e) {
      LOG.debug("{}: not flushed, the tablet was closed or replaced", group);
    } catch (RuntimeException e) {
      faults.fault("cannot flush the tablet of " + group, e);
    }
    return false;
  }
}
