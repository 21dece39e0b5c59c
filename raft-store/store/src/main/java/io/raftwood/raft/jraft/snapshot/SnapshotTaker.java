package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.raftwood.raft.FaultHandler;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.Tablet.Reclaim;
import io.raftwood.storage.TabletClosedException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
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
 * then: so each step of a reclaim is followed by one. Other snapshots do not wait for such a step.
 * Thread-safe.
 */
public final class SnapshotTaker {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

  /** Less garbage is never worth a compaction. */
  private static final long USELESS_BYTES_MIN = 1 << 20;

  private static final long USELESS_BYTES_USUAL = 16 << 20;

  /** The most live data that a prompt cleanup rewrites: a few seconds of work. */
  private static final long PROMPT_BYTES_MAX = 512 << 20;

  private final String group;
  private final Supplier<Tablet> tablet;
  private final Consumer<Closure> node;
  private final FaultHandler faults;
  private final Threads threads;
  private final LongSupplier storedBytes;
  private volatile boolean wasteful;
  private volatile boolean unfinished;
  private volatile BooleanSupplier held = () -> false;

  /**
   * The executors of snapshot work; all may block on disks.
   *
   * @param files flushes and estimates
   * @param reclaims compacts, for as long as that takes
   * @param prompt compacts for a waiting client
   */
  public record Threads(Executor files, Executor reclaims, Executor prompt) {}

  /** The effort spent on freeing disk space. */
  public enum Cleanup {
    /** Only releases the last snapshot's files. */
    NONE(Long.MAX_VALUE, 1),
    /** Compacts, however long that takes, once a quarter of the files is garbage. */
    USUAL(USELESS_BYTES_USUAL, 4),
    /** Compacts once a twentieth of the files is garbage. */
    THOROUGH(USELESS_BYTES_MIN, 20),
    /** Like {@link #THOROUGH}, for a waiting client: a long compaction is deferred. */
    PROMPT(USELESS_BYTES_MIN, 20),
    /** Always compacts: the estimate's sample can miss many small deleted rows. */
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
   */
  public SnapshotTaker(
      String group,
      Supplier<Tablet> tablet,
      LongSupplier storedBytes,
      Consumer<Closure> node,
      FaultHandler faults,
      Threads threads) {
    this.group = group;
    this.tablet = tablet;
    this.storedBytes = storedBytes;
    this.node = node;
    this.faults = faults;
    this.threads = threads;
  }

  /** While {@code condition} holds, only {@link Cleanup#PROMPT} leads to a snapshot. */
  public void holdWhile(BooleanSupplier condition) {
    held = condition;
  }

  public boolean isHeld() {
    return held.getAsBoolean();
  }

  /**
   * Begins a snapshot, after a step of a reclaim if one is due; does not block. {@code done} is
   * told how it went, by any thread: {@link RaftError#EBUSY} says that another one is in progress,
   * or that a tablet is being replaced.
   */
  public void take(Cleanup workLimit, Closure done) {
    onFlushed(
        done,
        present -> {
          if (workLimit != Cleanup.PROMPT && areRangesDue(present, workLimit)) {
            on(
                threads.reclaims(),
                done,
                same -> {
                  same.compactDeletedRanges();
                  reclaimIfDue(same, workLimit, done);
                });
          } else {
            reclaimIfDue(present, workLimit, done);
          }
        });
  }

  /** Their compaction rewrites little else, so their share of the tablet does not matter. */
  private static boolean areRangesDue(Tablet present, Cleanup workLimit) {
    return workLimit != Cleanup.COMPLETE && present.deletedRangeBytes() >= workLimit.bytesMin;
  }

  private void reclaimIfDue(Tablet present, Cleanup workLimit, Closure done) {
    if (isReclaimDue(present, workLimit)) {
      Executor thread = workLimit == Cleanup.PROMPT ? threads.prompt() : threads.reclaims();
      on(thread, done, same -> reclaim(same, workLimit, done));
    } else {
      snapshot(workLimit, done);
    }
  }

  /**
   * Begins a snapshot that waits for no compaction; the waste that it finds is left for later.
   *
   * @param putOff asked after the flush whether to do without the snapshot
   */
  public void takeAtOnce(Cleanup workLimit, BooleanSupplier putOff, Closure done) {
    onFlushed(
        done,
        present -> {
          wasteful =
              workLimit.pays(present.uselessBytes(), present.figures().diskBytes())
                  || areRangesDue(present, workLimit);
          if (putOff.getAsBoolean()) {
            done.run(new Status(RaftError.EBUSY, "it is put off"));
          } else {
            snapshot(Cleanup.NONE, done);
          }
        });
  }

  /** Begins to write what the tablet has in memory, and to look for waste; does not block. */
  public void flush(Cleanup workLimit) {
    onFlushed(status -> {}, present -> look(present, workLimit));
  }

  /** Whether a snapshot would free so much that it should be taken for that. */
  public boolean isWasteful() {
    return wasteful || unfinished;
  }

  /** Whether a reclaim has steps left. */
  public boolean isUnfinished() {
    return unfinished;
  }

  private boolean isReclaimDue(Tablet present, Cleanup workLimit) {
    if (workLimit == Cleanup.NONE) {
      return false;
    }
    long useless = present.uselessBytes();
    long disk = present.figures().diskBytes();
    boolean pays = unfinished || workLimit.pays(useless, disk);
    wasteful = pays && workLimit == Cleanup.PROMPT && disk - useless > PROMPT_BYTES_MAX;
    return pays && !wasteful;
  }

  private void reclaim(Tablet present, Cleanup workLimit, Closure done) {
    synchronized (this) {
      if (workLimit == Cleanup.COMPLETE) {
        present.demandFullReclaim();
      }
      Reclaim result;
      do {
        result = present.freeUseless();
      } while (result == Reclaim.ADVANCED && workLimit == Cleanup.PROMPT);
      unfinished = result != Reclaim.DONE;
      // An estimate during the step has counted files that the snapshot is about to release.
      wasteful = false;
    }
    snapshot(workLimit, done);
  }

  private void snapshot(Cleanup workLimit, Closure done) {
    if (workLimit != Cleanup.PROMPT && isHeld()) {
      done.run(new Status(RaftError.EBUSY, "the replica is being audited"));
    } else {
      node.accept(done);
    }
  }

  /** The last snapshot also keeps files that RocksDB has replaced by smaller ones by itself. */
  private void look(Tablet present, Cleanup workLimit) {
    long disk = present.figures().diskBytes();
    long stored = storedBytes.getAsLong();
    long useless = present.uselessBytes() + Math.max(0, stored - disk);
    wasteful = workLimit.pays(useless, Math.max(disk, stored)) || areRangesDue(present, workLimit);
  }

  private void onFlushed(Closure failed, Consumer<Tablet> work) {
    on(
        threads.files(),
        failed,
        present -> {
          present.flush();
          work.accept(present);
        });
  }

  /** {@code failed} is told unless the tablet is open and sound. */
  private void on(Executor thread, Closure failed, Consumer<Tablet> work) {
    thread.execute(() -> {
      try {
        work.accept(tablet.get());
        return;
      } catch (TabletClosedException e) {
        LOG.debug("{}: not flushed, the tablet was closed or replaced", group);
      } catch (RuntimeException e) {
        faults.fault("cannot flush the tablet of " + group, e);
      }
      failed.run(new Status(RaftError.EBUSY, "its tablet is closed or being replaced"));
    });
  }
}
