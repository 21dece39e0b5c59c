package io.raftwood.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeLaunchTest {
  @Test
  void aNodeRunsWithoutTheJarsOfBench() {
    String path = "/bench-1/api-server-1.jar:/bench-1/bench-1.jar:/bench-1/HdrHistogram-2.jar";
    assertThat(NodeLaunch.nodeClassPath(path)).isEqualTo("/bench-1/api-server-1.jar");
  }
}
