package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.Replicator.ReplicatorStateListener;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.FaultHandler;
import io.raftwood.raft.GroupControl;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.queue.ProposalQueue;
import io.raftwood.storage.DamagedSnapshotException;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletClosedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the stored snapshot when the scrub finds it damaged, or when a follower has rejected it
 * and it is damaged indeed. Reading all of it before each sending would cost every follower what
 * one needs in years. A damaged file that the tablet shares is a fault: no snapshot would help.
 */
public final class SnapshotRepair implements ReplicatorStateListener {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotRepair.class);
  private static final Duration PROPOSAL_TIME = Duration.ofSeconds(5);

  private final String group;
  private final ChecksummedSnapshots snapshots;
  private final Supplier<Tablet> tablet;
  private final FaultHandler faults;
  private final ProposalQueue proposals;
  private final GroupControl control;
  private final Executor background;
  private final AtomicBoolean busy = new AtomicBoolean();

  public SnapshotRepair(
      String group,
      ChecksummedSnapshots snapshots,
      Supplier<Tablet> tablet,
      FaultHandler faults,
      ProposalQueue proposals,
      GroupControl control,
      Executor background) {
    this.group = group;
    this.snapshots = snapshots;
    this.tablet = tablet;
    this.faults = faults;
    this.proposals = proposals;
    this.control = control;
    this.background = background;
  }

  /** The follower retries by itself, and rejects each copy until the snapshot is repaired. */
  @Override
  public void onError(PeerId peer, Status status) {
    if (status.getCode() != ChecksummedSnapshots.REFUSED || !busy.compareAndSet(false, true)) {
      return;
    }
    LOG.warn("{}: {} refuses the snapshot it got: {}", group, peer, status.getErrorMsg());
    CompletableFuture.supplyAsync(this::damaged, background)
        .thenCompose(damaged -> damaged ? replace() : CompletableFuture.completedFuture(null))
        .whenComplete((done, failure) -> {
          busy.set(false);
          if (failure != null) {
            LOG.warn("{}: the stored snapshot was not replaced yet", group, failure);
          }
        });
  }

  private boolean damaged() {
    // Open, so that JRaft does not delete it meanwhile.
    try (SnapshotReader reader = snapshots.open()) {
      Path directory = Path.of(reader.getPath(), SnapshotFiles.TABLET);
      try {
        SnapshotManifest.verify(directory);
      } catch (DamagedSnapshotException e) {
        return isReplaceable(directory.resolve(e.file()), e.getMessage());
      }
      LOG.warn("{}: the stored snapshot is whole; it was damaged on its way or there", group);
      return false;
    } catch (IOException e) {
      throw new StorageException("cannot read the stored snapshot of " + group, e);
    }
  }

  /** A follower of an idle group gets its new snapshot only with the next entry. */
  public void scrubFound(Path file, String damage) {
    if (isReplaceable(file, damage)) {
      var unused = control.snapshot(); // if it fails, the next pass finds the damage again
    }
  }

  private boolean isReplaceable(Path file, String damage) {
    try {
      if (tablet.get().shares(file)) {
        faults.fault(group + ": its tablet is damaged", new StorageException(damage));
        return false;
      }
    } catch (TabletClosedException e) {
      return false; // it is being stopped, or replaced together with the snapshot
    }
    LOG.warn("{}: the stored snapshot is damaged, a new one is taken: {}", group, damage);
    return true;
  }

  /** JRaft takes no second snapshot at one index; an entry that changes nothing makes another. */
  private CompletableFuture<Void> replace() {
    return proposals
        .submit(KernelCommand.Raise.NOTHING, Deadline.after(PROPOSAL_TIME))
        .thenCompose(applied -> control.snapshot());
  }

  @Override
  public void onCreated(PeerId peer) {
    // Irrelevant to snapshots.
  }

  @Override
  public void onDestroyed(PeerId peer) {
    // Irrelevant to snapshots.
  }
}
