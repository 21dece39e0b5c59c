package io.raftwood.server.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftGroupSettings;
import io.raftwood.raft.jraft.history.ReplicaHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class HistoryBudgetTest {
  private static final int DATA_MIB = 20;
  private static final long MAX_BYTES = 12 << 20;
  private static final long PLENTY = 1L << 40;

  @TempDir Path directory;
  private final List<InProcessCluster> groups = new ArrayList<>();
  private final List<ReplicaHistory> histories = new ArrayList<>();
  private final HistoryBudget budget = new HistoryBudget(Duration.ofHours(1), MAX_BYTES);
  private final Random random = new Random(1);

  @AfterEach
  void stop() {
    groups.forEach(InProcessCluster::close);
  }

  @Test
  void deletingMoreThanTheLimitCanBeUndoneUntilTheDiskIsShort() throws IOException {
    JRaftGroup group = start();
    RecoveryTarget before = fill(group);
    empty(group);

    budget.enforce(histories, () -> PLENTY);
    assertThat(reaches(before)).isTrue();
    budget.enforce(histories, () -> MAX_BYTES);
    assertThat(reaches(before)).as("with less free space than was deleted").isTrue();
    assertThat(budget.bytes()).isGreaterThan(DATA_MIB << 20);
    assertThat(budget.alarm()).isEmpty();

    budget.suspend(histories);
    assertThat(reaches(before)).isFalse();
    assertThat(budget.alarm()).contains("was dropped, because disk space was short");
  }

  @Test
  void aSecondCopyCountsAndAQuietGroupKeepsWhatTheOthersStillReach() throws IOException {
    JRaftGroup quiet = start();
    put(quiet, 0, 1);
    quiet.control().snapshot().join();
    JRaftGroup busy = start();
    RecoveryTarget earlier = fill(busy);
    RecoveryTarget before = fill(busy);
    empty(busy);

    budget.enforce(histories, () -> PLENTY);
    assertThat(reaches(earlier)).isFalse();
    assertThat(histories.get(0).windows()).isNotEmpty();
    assertThat(reaches(before)).isTrue();
    assertThat(budget.measure(histories)).isLessThan(MAX_BYTES);
    assertThat(budget.alarm().orElseThrow()).contains("history.max-bytes");
  }

  private boolean reaches(RecoveryTarget target) {
    return histories.stream()
        .allMatch(history -> history.windows().stream().anyMatch(window -> window.admits(target)));
  }

  private JRaftGroup start() {
    InProcessCluster cluster =
        new InProcessCluster(directory.resolve("" + groups.size()), 1, JRaftGroupSettings.DEFAULT);
    groups.add(cluster);
    cluster.stop(0);
    cluster.keepHistory(true);
    JRaftGroup group = cluster.start(0);
    cluster.awaitLeader();
    histories.add(group.snapshots().history().orElseThrow());
    return group;
  }

  private RecoveryTarget fill(JRaftGroup group) {
    for (int key = 0; key < DATA_MIB; key++) {
      put(group, key, 1 << 20);
    }
    group.control().snapshot().join();
    return RecoveryTarget.ofTime(group.read(Position::read).clockMillis());
  }

  private static void empty(JRaftGroup group) {
    for (int key = 0; key < DATA_MIB; key++) {
      commit(group, new KvCommand.Delete(RecordId.key(Bytes.utf8("k" + key)), 0));
    }
    group.control().snapshot().join();
  }

  private void put(JRaftGroup group, int key, int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    commit(group, new KvCommand.Put(RecordId.key(Bytes.utf8("k" + key)), Bytes.wrap(value), 0, 0));
  }

  private static void commit(JRaftGroup group, KvCommand command) {
    Command encoded = Command.of(Family.KV.id(), KvCommandCodec.encode(command));
    group.propose(encoded, Deadline.after(InProcessCluster.PATIENCE)).join();
  }
}
