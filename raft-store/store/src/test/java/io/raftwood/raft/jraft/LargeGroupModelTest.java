package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.applied;
import static io.raftwood.raft.jraft.ReplicaCalls.hashes;
import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.SnapshotSettings;
import io.raftwood.storage.SnapshotManifest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small group that behaves as a large one: its copy outlasts several snapshots. */
@Tag("long")
class LargeGroupModelTest {
  private static final Duration NEVER = Duration.ofDays(1);

  @TempDir Path directory;

  @Test
  void aReplicaCatchesUpWithOneCopyThoughItsLeaderGoesOnTakingSnapshots() {
    try (InProcessCluster cluster = cluster(3, NEVER, NEVER)) {
      int leader = cluster.awaitLeader();
      int follower = beginCopy(cluster, leader);
      for (int i = 0; i < 3; i++) {
        put(cluster, leader, "small", "v" + i);
        cluster.replica(leader).control().snapshot().join();
      }
      await(cluster, () -> applied(cluster, follower) >= applied(cluster, leader));
      assertThat(Set.copyOf(hashes(cluster, leader, 7))).hasSize(1);
      assertThat(directory.resolve("node" + follower + "/tablets/data-0@1")).exists();
      JRaftGroup leading = cluster.replica(leader);
      await(
          cluster,
          () -> leading.snapshots().firstLogIndex() > leading.status().snapshotIndex() - 2);
      assertThat(leading.snapshots().alarm()).isEmpty();
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void aLeaderGivesUpForAReplicaThatIsGoneAndTakesSnapshotsAgain() {
    try (InProcessCluster cluster = cluster(3, NEVER, Duration.ofSeconds(2))) {
      int leader = cluster.awaitLeader();
      int follower = beginCopy(cluster, leader);
      cluster.stop(follower);
      JRaftGroup leading = cluster.replica(leader);
      put(cluster, leader, "backlog", "x".repeat(5 << 20));
      long backlog = applied(cluster, leader);
      await(cluster, () -> leading.snapshots().alarm().isPresent());
      assertThat(leading.snapshots().alarm().orElseThrow()).contains("node" + follower);
      put(cluster, leader, "small", "v");
      await(cluster, () -> leading.status().snapshotIndex() >= backlog);
      assertThat(leading.snapshots().retainedFollowers()).isZero();
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void theLogThatPiledUpForAReplicaIsFreedWhenThatIsRemoved() {
    try (InProcessCluster cluster = cluster(3, NEVER, NEVER)) {
      int leader = cluster.awaitLeader();
      int follower = beginCopy(cluster, leader);
      cluster.stop(follower);
      JRaftGroup leading = cluster.replica(leader);
      put(cluster, leader, "backlog", "x".repeat(5 << 20));
      long backlog = applied(cluster, leader);
      assertThat(leading.snapshots().retainedFollowers()).isOne();
      List<PeerId> others = List.of(cluster.peer(leader), cluster.peer((follower + 1) % 3));
      leading.control().changeVoters(others).join();
      await(cluster, () -> leading.snapshots().firstLogIndex() > backlog);
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void theScrubReplacesADamagedSnapshot() throws IOException {
    try (InProcessCluster cluster = cluster(1, Duration.ofSeconds(1), NEVER)) {
      fill(cluster, cluster.awaitLeader());
      Path table = largestTable("raft");
      Path own = Files.copy(table, directory.resolve("own"));
      flipBit(own);
      Files.move(own, table, StandardCopyOption.ATOMIC_MOVE);
      await(cluster, () -> Files.notExists(table.getParent().getParent()));
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void theScrubEndsAReplicaWhoseTabletSharesTheDamagedFile() throws IOException {
    try (InProcessCluster cluster = cluster(1, Duration.ofSeconds(1), NEVER)) {
      fill(cluster, cluster.awaitLeader());
      flipBit(largestTable("tablets"));
      await(cluster, () -> !cluster.faults.isEmpty());
      assertThat(cluster.faults.get(0)).contains("its tablet is damaged", "SHA-256");
    }
  }

  /** The copy takes three seconds. */
  private InProcessCluster cluster(int size, Duration scrubInterval, Duration stallTimeout) {
    return new InProcessCluster(
        directory,
        size,
        new JRaftGroupSettings(
            Duration.ofSeconds(3),
            NEVER,
            0,
            4 << 20,
            1000,
            NEVER,
            ProposalSettings.DEFAULT,
            Optional.empty(),
            new SnapshotSettings(350 << 10, scrubInterval, Optional.of(stallTimeout)),
            false));
  }

  private static int beginCopy(InProcessCluster cluster, int leader) {
    int follower = (leader + 1) % 3;
    cluster.stop(follower);
    fill(cluster, leader);
    put(cluster, leader, "small", "v");
    cluster.replica(leader).control().snapshot().join();
    JRaftGroup copying = cluster.start(follower);
    await(cluster, () -> copying.snapshots().receivedBytes() > 0);
    return follower;
  }

  private static void fill(InProcessCluster cluster, int leader) {
    putValues(cluster, leader);
    cluster.replica(leader).control().snapshot().join();
  }

  /** One MiB that does not compress. */
  private static void putValues(InProcessCluster cluster, int leader) {
    Random random = new Random(1);
    byte[] value = new byte[48 << 10];
    for (int i = 0; i < 16; i++) {
      random.nextBytes(value);
      put(cluster, leader, "k" + i, Base64.getEncoder().encodeToString(value));
    }
  }

  private Path largestTable(String below) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("node0").resolve(below))) {
      return files
          .filter(SnapshotManifest::isImmutable)
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .orElseThrow();
    }
  }

  /** In place, so under all of its names. */
  private static void flipBit(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      long middle = file.length() / 2;
      file.seek(middle);
      int flipped = file.read() ^ 1;
      file.seek(middle);
      file.write(flipped);
    }
  }

  private static void await(InProcessCluster cluster, BooleanSupplier condition) {
    Await.until(InProcessCluster.PATIENCE, cluster::describe, condition::getAsBoolean);
  }
}
