package io.raftwood.raft.jraft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker.Cleanup;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.Tablet.Reclaim;
import io.raftwood.storage.TabletClosedException;
import io.raftwood.storage.TabletStats;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class SnapshotTakerTest {
  private static final long MIB = 1 << 20;

  private long useless;
  private long inRanges;
  private long stored;
  private long disk = 100 * MIB;
  private Executor reclaims = Runnable::run;
  private final Queue<Reclaim> results = new ArrayDeque<>();
  private final List<String> steps = new ArrayList<>();
  private final List<RaftError> replies = new ArrayList<>();

  @Test
  void whatTheTabletHasInMemoryIsWrittenFirst() {
    taker(() -> steps.add("flush")).take(Cleanup.USUAL, this::replied);
    assertThat(steps).containsExactly("flush", "snapshot");
    assertThat(replies).containsExactly(RaftError.SUCCESS);
  }

  @Test
  void whatDeletesHaveLeftIsFreedBeforeASnapshotKeepsIt() {
    SnapshotTaker taker = taker(() -> steps.add("flush"));
    useless = 20 * MIB;
    taker.flush(Cleanup.USUAL);
    assertThat(taker.isWasteful()).as("a fifth").isFalse();
    taker.flush(Cleanup.THOROUGH);
    assertThat(taker.isWasteful()).isTrue();
    steps.clear();
    taker.take(Cleanup.THOROUGH, this::replied);
    assertThat(steps).containsExactly("flush", "free", "snapshot");
    assertThat(taker.isWasteful()).isFalse();
  }

  @Test
  void whoWaitsDoesNotWaitForALargeTabletToBeRewritten() {
    SnapshotTaker taker = taker(() -> steps.add("flush"));
    disk = 1000 * MIB;
    useless = 100 * MIB;
    taker.take(Cleanup.PROMPT, this::replied);
    assertThat(steps).containsExactly("flush", "snapshot");
    assertThat(taker.isWasteful()).as("done afterwards").isTrue();
    steps.clear();
    taker.take(Cleanup.THOROUGH, this::replied);
    assertThat(steps).containsExactly("flush", "free", "snapshot");
  }

  @Test
  void deletedRangesAreFreedWhateverTheirShareAndWithoutRewritingTheRest() {
    SnapshotTaker taker = taker(() -> {});
    inRanges = 15 * MIB;
    taker.flush(Cleanup.USUAL);
    assertThat(taker.isWasteful()).isFalse();
    inRanges = 16 * MIB;
    useless = inRanges;
    taker.flush(Cleanup.USUAL);
    assertThat(taker.isWasteful()).isTrue();
    taker.take(Cleanup.THOROUGH, this::replied);
    assertThat(steps).containsExactly("ranges", "snapshot");
    assertThat(taker.isWasteful()).isFalse();
  }

  @Test
  void aCompleteCleanupNeedsNoEstimate() {
    disk = 1000 * MIB;
    useless = 0;

    taker(() -> steps.add("flush")).take(Cleanup.COMPLETE, this::replied);

    assertThat(steps).containsExactly("flush", "free", "snapshot");
  }

  @Test
  void otherSnapshotsDoNotWaitForACompaction() {
    List<Runnable> compactions = new ArrayList<>();
    reclaims = compactions::add;
    SnapshotTaker taker = taker(() -> {});
    useless = 50 * MIB;
    taker.take(Cleanup.COMPLETE, this::replied);
    taker.takeAtOnce(Cleanup.USUAL, () -> false, this::replied);
    assertThat(steps).containsExactly("snapshot");

    compactions.get(0).run();
    assertThat(steps).containsExactly("snapshot", "free", "snapshot");
    assertThat(taker.isWasteful()).isFalse();
  }

  @Test
  void aReclaimGoesOnWhateverTheEstimateSaysWithASnapshotAfterEachStep() {
    SnapshotTaker taker = taker(() -> {});
    results.addAll(List.of(Reclaim.ADVANCED, Reclaim.STOPPED));
    taker.take(Cleanup.COMPLETE, this::replied);
    taker.take(Cleanup.THOROUGH, this::replied);
    assertThat(taker.isUnfinished()).isTrue();
    taker.take(Cleanup.THOROUGH, this::replied);
    assertThat(taker.isUnfinished()).isFalse();
    assertThat(steps).containsExactly("free", "snapshot", "free", "snapshot", "free", "snapshot");
  }

  @Test
  void whoWaitsGetsAllStepsButDoesNotWaitForRoom() {
    SnapshotTaker taker = taker(() -> {});
    useless = 50 * MIB;
    results.addAll(List.of(Reclaim.ADVANCED, Reclaim.STOPPED));
    taker.take(Cleanup.PROMPT, this::replied);
    assertThat(steps).containsExactly("free", "free", "snapshot");
    assertThat(taker.isWasteful()).as("done afterwards").isTrue();
  }

  @Test
  void whileSnapshotsAreHeldOnlyOneThatIsAskedForIsTaken() {
    SnapshotTaker taker = taker(() -> {});
    taker.holdWhile(() -> true);
    taker.takeAtOnce(Cleanup.USUAL, () -> false, this::replied);
    taker.take(Cleanup.COMPLETE, this::replied);
    taker.take(Cleanup.PROMPT, this::replied);
    assertThat(replies).containsExactly(RaftError.EBUSY, RaftError.EBUSY, RaftError.SUCCESS);
  }

  @Test
  void aSnapshotThatIsPutOffTakesNoCheckpoint() {
    taker(() -> {}).takeAtOnce(Cleanup.USUAL, () -> true, this::replied);
    assertThat(replies).containsExactly(RaftError.EBUSY);
    assertThat(steps).doesNotContain("snapshot");
  }

  @Test
  void whatOnlyTheLastSnapshotKeepsIsWasteToo() {
    SnapshotTaker taker = taker(() -> {});
    stored = 130 * MIB;
    taker.flush(Cleanup.USUAL);
    assertThat(taker.isWasteful()).isFalse();
    stored = 140 * MIB;
    taker.flush(Cleanup.USUAL);
    assertThat(taker.isWasteful()).isTrue();
  }

  @Test
  void aTabletThatIsBeingReplacedHasNoSnapshot() {
    SnapshotTaker taker =
        taker(() -> {
          throw new TabletClosedException("g", 1);
        });
    taker.take(Cleanup.USUAL, this::replied);
    assertThat(steps).isEmpty();
    assertThat(replies).containsExactly(RaftError.EBUSY);
  }

  @Test
  void aTabletThatCannotBeWrittenIsAFault() {
    SnapshotTaker taker =
        taker(() -> {
          throw new StorageException("no room");
        });
    taker.take(Cleanup.USUAL, this::replied);
    taker.flush(Cleanup.USUAL);
    assertThat(steps).containsExactly("fault", "fault");
    assertThat(replies).containsExactly(RaftError.EBUSY);
  }

  private void replied(Status status) {
    replies.add(status.getRaftError());
  }

  private SnapshotTaker taker(Runnable flush) {
    Tablet tablet =
        (Tablet)
            Proxy.newProxyInstance(
                Tablet.class.getClassLoader(),
                new Class<?>[] {Tablet.class},
                (proxy, method, arguments) -> {
                  switch (method.getName()) {
                    case "flush" -> flush.run();
                    case "freeUseless" -> {
                      steps.add("free");
                      useless = 0;
                      return results.isEmpty() ? Reclaim.DONE : results.remove();
                    }
                    case "deletedRangeBytes" -> {
                      return inRanges;
                    }
                    case "compactDeletedRanges" -> {
                      steps.add("ranges");
                      useless -= inRanges;
                      inRanges = 0;
                    }
                    case "uselessBytes" -> {
                      return useless;
                    }
                    default -> {
                      return new TabletStats(disk, 0, 0);
                    }
                  }
                  return null;
                });
    return new SnapshotTaker(
        "g",
        () -> tablet,
        () -> stored,
        done -> {
          steps.add("snapshot");
          done.run(Status.OK());
        },
        (what, cause) -> steps.add("fault"),
        new SnapshotTaker.Threads(Runnable::run, reclaims, Runnable::run));
  }
}
