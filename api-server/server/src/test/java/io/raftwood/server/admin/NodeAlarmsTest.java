package io.raftwood.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.Alarm;
import io.raftwood.admin.NodeHealth;
import io.raftwood.admin.NodeStats;
import io.raftwood.cluster.CacheMember;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.DiskThresholds;
import io.raftwood.raft.DiskThresholds.Disk;
import io.raftwood.server.disk.LowDiskMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An alarm names what it is about, with the figures. */
class NodeAlarmsTest {
  private static final long MIB = 1 << 20;
  private static final LowDiskMessage QUOTA =
      new LowDiskMessage(new DiskThresholds(2_000 * MIB, 500 * MIB, 100 * MIB));

  @Test
  void theQuotaIsNamedWhereItIsTheReason() {
    assertThat(QUOTA.of(DiskSpace.FULL, new Disk(50_000 * MIB, 90_000 * MIB, 101 * MIB)))
        .isEqualTo(
            "full: 101.0 MiB of disk.quota (100.0 MiB) used; the file system has 50000.0 MiB free");
    assertThat(QUOTA.of(new NodeStats("1", 50_000 * MIB, 90_000 * MIB, DiskSpace.FULL)))
        .isEqualTo(
            "full: it has reached a threshold of its disk.quota (here 100.0 MiB); the file"
                + " system has 50000.0 MiB free");
  }

  @Test
  void theFreeSpaceIsNamedWhereItIsTheReason() {
    assertThat(QUOTA.of(DiskSpace.FULL, new Disk(400 * MIB, 90_000 * MIB, 10 * MIB)))
        .isEqualTo(
            "full: 400.0 MiB of 90000.0 MiB free; the threshold is 500.0 MiB (disk.min-free)");
    assertThat(QUOTA.of(new NodeStats("1", 1_500 * MIB, 90_000 * MIB, DiskSpace.SHORT)))
        .isEqualTo(
            "short: 1500.0 MiB of 90000.0 MiB free; the threshold is 2000.0 MiB"
                + " (disk.alarm-free)");
  }

  @Test
  void aNodeThatIsDownIsNamedWithItsSilence() {
    NodeHealth node = new NodeHealth("n2", 25_300, NodeStats.UNKNOWN);
    assertThat(node.up()).isFalse();
    assertThat(NodeAlarms.down(node, "").detail()).isEqualTo("no report for 25 s");
    NodeStats full = new NodeStats("1", 0, 9, DiskSpace.FULL);
    assertThat(NodeAlarms.down(new NodeHealth("n2", 25_300, full), "full: x"))
        .hasToString("Alarm[name=down:n2, detail=no report for 25 s; its disk was full: x]");
  }

  @Test
  void aCacheWithoutMemoryOnAMajorityNamesTheNodesThatLackIt() {
    assertThat(NodeAlarms.cache(withMemory(2)))
        .containsExactly(
            new Alarm(
                "cache:cache-0",
                "cannot start, so cache requests are rejected: there is no memory file system"
                    + " for it on n1, n3"));
    assertThat(NodeAlarms.cache(withMemory())).hasSize(1);
    assertThat(NodeAlarms.cache(withMemory(1, 2))).isEmpty();
  }

  /** Three nodes, of which those with these numbers have memory for the cache. */
  private static ClusterMap withMemory(int... numbers) {
    ClusterMap map = InitialPlacement.of(Formations.of(3, 1));
    CacheRoster roster = map.cache();
    for (int number : numbers) {
      roster = roster.with(new CacheMember("n" + number, Formations.incarnation(number), 1));
    }
    return new ClusterMap(map.clusterId(), map.epoch(), map.nodes(), map.groups(), roster);
  }

  @Test
  void refusedWritesNameTheDisks() {
    assertThat(NodeAlarms.refused(DiskSpace.FULL, List.of("n1", "n3")))
        .isEqualTo(
            "writes that add data are rejected, deletes still work, because disk space is"
                + " low: see the disks of n1, n3");
  }
}
