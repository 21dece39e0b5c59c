package io.raftwood.it.transfer;

import static io.raftwood.it.transfer.FollowedRedis.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.process.ServerProcess;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PackagedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When {@code import --follow} lets clients switch, and when it must not. */
@Timeout(300)
class FollowFinishIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String EXPIRY = "4000000000000";

  private static EmbeddedCluster cluster;
  private static int raftwood;

  @TempDir Path directory;
  private ServerProcess process;

  @BeforeAll
  static void startCluster(@TempDir Path home) throws IOException {
    raftwood = FreePorts.take(1).get(0);
    ClusterSpec spec = ClusterSpec.calm().withNodes(1).with("redis.port", "" + raftwood);
    cluster = EmbeddedCluster.start(spec.with("redis.allow-flush", "true"), home);
  }

  @AfterAll
  static void stopCluster() {
    cluster.close();
  }

  @AfterEach
  void clear() throws IOException {
    if (process != null) {
      process.kill();
    }
    send(raftwood, "FLUSHALL");
  }

  @Test
  void aLostTerminalFinishesNothingAndClientsSwitchOnlyToRealExpiries() throws Exception {
    try (FollowedRedis redis = new FollowedRedis(FollowedRedis.VALKEY, cluster, directory)) {
      redis.send("SET cart v PXAT " + EXPIRY);
      follow(redis).hangUp();
      assertThat(process.awaitExit(LIMIT)).isEqualTo(129);
      assertThat(send(raftwood, "PEXPIRETIME cart")).isNotEqualTo(":" + EXPIRY);

      follow(redis).terminate();
      awaitText("can switch");
      assertThat(send(raftwood, "PEXPIRETIME cart")).isEqualTo(":" + EXPIRY);
      assertThat(process.awaitExit(LIMIT)).isZero();
    }
  }

  @Test
  void itGoesOnFollowingWhileRedisHasAWriter() throws Exception {
    try (FollowedRedis redis = new FollowedRedis(FollowedRedis.REDIS_8, cluster, directory)) {
      redis.send("SET orders 0");
      CompletableFuture<String> follower = redis.importingAside(0, "--follow");
      Await.until("it has copied", LIMIT, () -> send(raftwood, "EXISTS orders").equals(":1"));
      CompletableFuture<String> finisher = redis.importingAside(1, "--follow --finish");
      Await.until(
          "it declines", LIMIT, () -> !redis.send("INCR orders").isEmpty() && finisher.isDone());
      assertThat(finisher.join()).contains("still written to").doesNotContain("can switch");
      assertThat(follower).isNotDone();

      assertThat(redis.importing(0, "--follow --finish")).contains("can switch");
      assertThat(follower.join()).contains("can switch");
      assertThat(send(raftwood, "GET orders")).isEqualTo(redis.send("GET orders"));
    }
  }

  @Test
  void keysThatExpireBesideTheWritersOfAnotherDatabaseHoldNothingUp() throws Exception {
    try (FollowedRedis redis = new FollowedRedis(FollowedRedis.REDIS_8, cluster, directory)) {
      redis.send(
          "EVAL \"for i = 1, 600 do redis.call('set', i, 'v', 'px', 100 * i) end\" 0",
          "SET copied 1");
      CompletableFuture<String> follower = redis.importingAside(0, "--follow");
      Await.until("it has copied", LIMIT, () -> send(raftwood, "EXISTS copied").equals(":1"));
      CompletableFuture<String> finisher = redis.importingAside(0, "--follow --finish");
      Await.until(
          "it ends", LIMIT, () -> !redis.send("SELECT 1", "INCR n").isEmpty() && finisher.isDone());
      assertThat(List.of(finisher.join(), follower.join()))
          .allMatch(said -> said.contains("can switch"));
    }
  }

  /** Until it hears that it can switch, an application may well be started on Redis again. */
  @Test
  void aWriteWhileExpiriesAreRestoredIsAGap() throws Exception {
    try (FollowedRedis redis = new FollowedRedis(FollowedRedis.REDIS_7, cluster, directory)) {
      redis.send("SET orders 1 PXAT " + EXPIRY);
      follow(redis).kill();
      process.awaitExit(LIMIT);
      Path state = directory.resolve("state.follow/state");
      Files.writeString(state, Files.readString(state).replace("FOLLOWING", "RELEASING"));
      redis.send("INCR orders");

      assertThat(redis.importing(1, "--follow"))
          .contains("Redis was written to")
          .doesNotContain("can switch");
      assertThat(send(raftwood, "PEXPIRETIME orders")).isEqualTo(":" + EXPIRY);
    }
  }

  private ServerProcess follow(FollowedRedis redis) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // The tests may run under nohup.
    List<String> command =
        Stream.of(
                List.of("env", "--default-signal=HUP", java, PackagedProgram.QUICK_COMPILER),
                PackagedProgram.javaOptions(),
                List.of(PackagedProgram.MAIN_CLASS),
                List.of(redis.arguments("--follow")))
            .flatMap(List::stream)
            .toList();
    Files.deleteIfExists(directory.resolve("out"));
    process = ServerProcess.start(command, directory, directory.resolve("out"), Map.of());
    awaitText("following:");
    return process;
  }

  private void awaitText(String text) {
    Await.until(text, LIMIT, () -> Files.readString(directory.resolve("out")).contains(text));
  }
}
