package io.raftwood.raft.jraft.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.RecoveryWindow;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.JRaftGroupSettings;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.log.LogItem;
import io.raftwood.storage.log.SegmentedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ReplicaHistoryTest {
  @TempDir Path directory;
  private InProcessCluster cluster;

  @BeforeEach
  void start() {
    cluster = new InProcessCluster(directory, 1, JRaftGroupSettings.DEFAULT);
    restart(true);
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.faults).isEmpty();
  }

  private void restart(boolean history) {
    cluster.stop(0);
    cluster.keepHistory(history);
    cluster.start(0);
    cluster.awaitLeader();
  }

  private ReplicaHistory history() {
    return cluster.replica(0).snapshots().history().orElseThrow();
  }

  private Position commit(Command command) {
    cluster.replica(0).propose(command, Deadline.after(InProcessCluster.PATIENCE)).join();
    return cluster.replica(0).read(Position::read);
  }

  private Position put(int bytes) {
    KvCommand put =
        new KvCommand.Put(RecordId.key(Bytes.utf8("k")), Bytes.wrap(new byte[bytes]), 0, 0);
    return commit(Command.of(Family.KV.id(), KvCommandCodec.encode(put)));
  }

  private Position base() {
    // JRaft may not have counted the last put yet; with no other, the snapshot would add an entry.
    put(1);
    Position position = put(1);
    cluster.replica(0).control().snapshot().join();
    return position;
  }

  private Position passHour() {
    return commit(new KernelCommand.Raise(0, put(1).clockMillis() + 3_600_000).toCommand());
  }

  private Position replayed(RecoveryTarget target, LogReplay.Progress progress) throws IOException {
    try (LogReplay replay = new LogReplay(history(), target, cluster.tablets(0))) {
      return Position.read(replay.run(List.of(new KvMachine()), progress));
    }
  }

  private void assertReaches(Position position) throws IOException {
    assertThat(replayed(RecoveryTarget.ofIndex(position.index()), (done, total) -> {}))
        .isEqualTo(position);
  }

  private void assertOutside(Position position) {
    assertThatThrownBy(() -> assertReaches(position)).hasMessageContaining("outside");
  }

  @Test
  void thinningKeepsEveryMomentAndExpiryThoseOfTheRetention() throws IOException {
    List<Position> hours = new ArrayList<>();
    for (int hour = 0; hour < 6; hour++) {
      base();
      hours.add(put(3 << 20));
      passHour();
    }
    history().thin(3);
    restart(true);
    assertThat(history().spans()).hasSize(3);
    assertThat(history().windows()).hasSize(1);
    for (Position position : hours) {
      assertReaches(position);
    }
    long bytes = history().size().bytes();
    assertThat(bytes).isGreaterThan(12 << 20);

    history().expire(Duration.ofMinutes(90));
    assertOutside(hours.get(0));
    assertReaches(hours.get(4));
    assertThat(history().size().bytes()).isLessThan(bytes - (6 << 20));
  }

  @Test
  void aTimeEndsBeforeTheEntryThatStepsBeyondIt() throws IOException {
    base();
    Position stepped = passHour();
    RecoveryTarget before = RecoveryTarget.ofTime(stepped.clockMillis() - 1);
    assertThat(replayed(before, (done, total) -> {}).index()).isEqualTo(stepped.index() - 1);
    assertThat(replayed(RecoveryTarget.ofTime(stepped.clockMillis()), (done, total) -> {}))
        .isEqualTo(stepped);
    assertThat(history().spans().get(0).leadMillis()).isPositive();
    assertThat(history().wantsBase(Duration.ofMinutes(30))).isTrue();
    assertThat(history().wantsBase(Duration.ofHours(2))).isFalse();
  }

  @Test
  void anAuditEndsAWindowForGood() throws IOException {
    base();
    Position before = put(1);
    commit(KernelCommand.Barrier.AUDIT.toCommand());
    Position inDoubt = put(1);
    base();
    Position after = put(1);
    base();
    restart(true);
    history().thin(1);

    assertThat(history().windows()).map(RecoveryWindow::open).containsExactly(false, true);
    assertReaches(before);
    assertOutside(inDoubt);
    assertReaches(after);
  }

  /** The crash came before the log had replaced a deposed leader's entries. */
  @Test
  void entriesThatASnapshotOverrulesAtAStartAreNeverReplayed() throws IOException {
    Position first = base();
    Position overruled = put(1);
    Position last = base();
    Path path = cluster.replica(0).directory().path().resolve("log");
    cluster.stop(0);
    try (SegmentedLog log = SegmentedLog.open(path, false)) {
      LogEntryV2CodecFactory codec = LogEntryV2CodecFactory.getInstance();
      LogEntry stale = codec.decoder().decode(log.read(last.index()).orElseThrow());
      log.cutAfter(first.index());
      for (long index = overruled.index(); index <= last.index(); index++) {
        stale.setId(new LogId(index, last.term() - 1));
        stale.setChecksum(stale.checksum());
        log.append(index, List.of(new LogItem(false, codec.encoder().encode(stale))));
      }
    }
    cluster.start(0);
    restart(true);

    assertOutside(overruled);
    assertReaches(first);
    base();
    assertReaches(put(1));
  }

  @Test
  void aSnapshotThatLeavesTheStateEndsAWindowIfTheLogLacksItsEntry() throws IOException {
    Position own = base();
    history().loading(own.index(), own.term());
    Position before = put(1);
    history().loading(before.index() + 1, before.term() + 1);
    assertOutside(put(1));
    assertReaches(before);
  }

  @Test
  void aLaterEndDoesNotHideAnInstallThatRecordedNone() throws IOException {
    Position before = base();
    Path snapshot = history().pathOf(history().spans().get(0).base());
    cluster.stopReplica(0);
    cluster.tablets(0).install("data-0", snapshot).close();
    restart(true);
    Position after = put(1);
    commit(KernelCommand.Barrier.AUDIT.toCommand());

    assertOutside(after);
    assertReaches(before);
  }

  @Test
  void theArchiveOfAStoppedReplicaLeavesItsFilesToWhoeverDeletesIt() throws IOException {
    base();
    Path kept = history().pathOf(history().spans().get(0).base());
    cluster.stopReplica(0);
    history().suspend();
    assertThat(kept).exists();
  }

  @Test
  void aCancelledOrDamagedReplayLeavesNothingBehind() throws IOException {
    base();
    Position last = put(1);
    LogReplay.Progress cancel =
        (done, total) -> {
          throw new ReplayFailedException(done + " of " + total);
        };
    assertThatThrownBy(() -> replayed(RecoveryTarget.ofIndex(last.index()), cancel))
        .hasMessage("1 of 1");
    assertThat(cluster.tablets(0).groups()).containsExactly("data-0");

    Files.delete(history().pathOf(history().spans().get(0).base()).resolve("CURRENT"));
    assertThatThrownBy(() -> assertReaches(last)).isInstanceOf(StorageException.class);
    assertReaches(base());
  }

  @Test
  void suspensionAnotherClusterIdAndTurningItOffDeleteEverything() throws IOException {
    base();
    history().suspend();
    assertOutside(base());
    assertThat(history().size().bytes()).isZero();
    history().resume();
    assertReaches(base());

    Path root = cluster.replica(0).directory().path().resolve("history");
    Path kept = history().pathOf(history().spans().get(0).base());
    assertThat(ReplicaHistory.open(root, true, "other", history().state())).isPresent();
    assertThat(kept).doesNotExist();
    restart(false);
    assertThat(root).doesNotExist();
  }
}
