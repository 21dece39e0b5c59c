package io.raftwood.bench.torture.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.raftwood.bench.torture.disk.DiskLayer;
import io.raftwood.bench.torture.disk.Disks;
import io.raftwood.bench.torture.machine.Preloads;
import io.raftwood.bench.torture.network.Network;
import io.raftwood.bench.torture.network.Networks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class TortureClusterTest {
  @Test
  @Timeout(value = 1, unit = TimeUnit.MINUTES)
  void nobodyWaitsForANodeThatHasEnded(@TempDir Path directory) throws Exception {
    ClusterShape shape = new ClusterShape(1, 1, Map.of(), List.of(), false, false);
    ProgramCommand endsAtOnce = (flags, arguments) -> List.of("false");
    try (Network network = Networks.open(Networks.Choice.LOOPBACK, 1, 21_700);
        Disks disks = DiskLayer.open(DiskLayer.Choice.DIRECTORIES, false, 1, directory);
        TortureCluster cluster =
            new TortureCluster(
                endsAtOnce,
                network,
                disks,
                Preloads.open(false, false, directory),
                shape,
                directory)) {
      assertThatIOException().isThrownBy(cluster::start).withMessageContaining("not get ready");

      assertThat(cluster.awaitReady(Duration.ofHours(1))).isFalse();
      assertThat(cluster.processes().surprises()).singleElement().asString().contains("code 1");
    }
  }
}
