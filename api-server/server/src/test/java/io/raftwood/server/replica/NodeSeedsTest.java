package io.raftwood.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.NodeAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeSeedsTest {
  /** A standby's log may have a split that it has not applied, and is the child's only source. */
  @Test
  void aRecoveryTakesEverySeed(@TempDir Path directory) {
    NodeSeeds seeds =
        new NodeSeeds(
            directory.resolve("raft"), NodeAddress.parse("s1:9082"), new ClusterDirectory());
    assertThat(seeds.takesEverySeed()).isFalse();

    seeds.beginRecovery();

    assertThat(seeds.takesEverySeed()).isTrue();
  }
}
