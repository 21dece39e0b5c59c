package io.raftwood.it.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.RunningClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The manual's Python client, which counts, watches and reads until it is stopped. */
final class PythonFailover implements Workload {
  /** Debian's, which sees Debian's packages whatever else is on the path. */
  private static final String PYTHON = "/usr/bin/python3";

  private final Cluster cluster;
  private final Path output;
  private Process process;

  PythonFailover(Cluster cluster, Path directory) {
    this.cluster = cluster;
    this.output = directory.resolve("failover.out");
  }

  static boolean isInstalled() throws IOException, InterruptedException {
    return Files.isExecutable(Path.of(PYTHON))
        && new ProcessBuilder(PYTHON, "-c", "import requests").start().waitFor() == 0;
  }

  @Override
  public RunningClients start() throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(PYTHON, Checkout.path("docs/examples/failover.py").toString());
    // The client stays with its first node, so it is the leader's death that makes it fail over.
    int leader = cluster.awaitLeader("data-0");
    for (int i = 0; i < cluster.size(); i++) {
      int port = cluster.node((leader + i) % cluster.size()).httpPort();
      builder.environment().put("NODE" + (i + 1), "http://127.0.0.1:" + port);
    }
    process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    awaitProgress();
    return RunningClients.start(1, _ -> {});
  }

  private void awaitProgress() {
    long before = output.toFile().length();
    Await.until(
        "the Python client counts",
        limit(),
        () -> output.toFile().length() > before + 100 || !process.isAlive(),
        cluster::logs);
  }

  @Override
  public Duration limit() {
    return Duration.ofSeconds(90);
  }

  @Override
  public void verify() throws Exception {
    awaitProgress();
    process.getOutputStream().close();
    assertThat(process.waitFor(limit())).as("the client has ended").isTrue();
    List<String> lines = Files.readAllLines(output, UTF_8);
    assertThat(process.exitValue()).as(String.join("\n", lines)).isZero();
    for (int count = 1; count < lines.size(); count++) {
      assertThat(lines.get(count))
          .isEqualTo("sent N, stored N, watched N, read N".replace("N", "" + count));
    }
  }
}
