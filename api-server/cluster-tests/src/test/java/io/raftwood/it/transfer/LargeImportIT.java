package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.CliProcess;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.redis.machine.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@link ImportBesideClientsTest} cannot show in one process. */
class LargeImportIT {
  private static final int HEAP_MIB = 48;

  private static EmbeddedCluster cluster;
  private static RespClient target;

  @TempDir Path directory;

  @BeforeAll
  static void start(@TempDir Path home) throws IOException {
    int port = FreePorts.take(1).get(0);
    cluster =
        EmbeddedCluster.start(
            ClusterSpec.calm().withNodes(1).with("redis.port", String.valueOf(port)), home);
    target = new RespClient(port);
    target.ask("SELECT", "1");
  }

  @AfterAll
  static void stop() throws IOException {
    target.close();
    cluster.close();
  }

  @BeforeEach
  void flush() throws IOException {
    target.ask("FLUSHDB");
  }

  @Test
  void eachElementOfARunningRedisIsStoredOrWasPoppedExactlyOnce() throws IOException {
    assumeTrue(RedisServer.program().isPresent(), "Redis is not installed");
    int size = TestSettings.number("import-elements", 3500);
    int port = FreePorts.take(1).get(0);
    KeyUsers users = new KeyUsers(target, TestSettings.seed("LargeImportIT"), KeyUsers.TYPES);
    RedisServer redis =
        RedisServer.start(
            RedisServer.program().orElseThrow(), directory, "--port", String.valueOf(port));
    try (redis;
        RespClient source = new RespClient(port);
        RepeatingProxy proxy = new RepeatingProxy(cluster.node(0).httpPort(), users::act)) {
      for (String key : KeyUsers.TYPES) {
        new KeyUsers(source, 0, List.of()).fill(key, size);
      }
      String said =
          new CommandsHere(Map.of("RAFTWOOD_ENDPOINTS", proxy.address(), "RAFTWOOD_TIMEOUT", "60"))
              .run(
                  "import redis://127.0.0.1:"
                      + port
                      + " --to-database 1 --state "
                      + directory.resolve("state"))
              .ok();
      assertThat(said).contains("5 keys written");
    }
    for (String key : KeyUsers.TYPES) {
      assertThat(users.arrived(key))
          .as(key)
          .isEqualTo(KeyUsers.elements(size).stream().sorted().toList());
    }
  }

  @Test
  void aKeyMayBeLargerThanTheHeap() throws Exception {
    String element = "v".repeat(1 << 16);
    int size = (HEAP_MIB + 16) << 4;
    for (int i = 0; i < size; i++) {
      target.ask("RPUSH", "list", element);
    }
    List<String> sources = List.of("export --format rdb", "backup save", "export");
    for (String source : TestSettings.cases(sources, sources.subList(0, 1))) {
      Path file = directory.resolve(source.replace(" ", ""));
      new CommandsHere(cluster).run(source + " " + file).ok();
      target.ask("FLUSHDB");
      CliProcess run =
          CliProcess.startWithHeap(
              HEAP_MIB, cluster, directory, "import", file.toString(), "--state", file + ".state");
      assertThat(run.await()).as(run.text()).isZero();
      assertThat(target.ask("LLEN", "list").strip()).isEqualTo(":" + size);
    }
  }
}
