package io.raftwood.it.transfer;

import static io.raftwood.it.transfer.FollowedRedis.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code import --follow} of JSON commands, from real servers with a module that only replicates
 * them. The expected documents are those that the sources of the real modules give.
 */
@Timeout(300)
class FollowJsonIT {
  private static final List<String> CHANGES =
      List.of(
          "JSON.SET cart $ '{\"apple\":1}'",
          "JSON.DEL cart $.apple",
          "JSON.MSET list $ [1] doc . '{\"s\":\"x\",\"b\":true,\"a\":[1,2,3],\"n\":1.5,\"m\":0.1}'",
          "JSON.DEL list [-1]",
          "JSON.CLEAR doc .s",
          "JSON.CLEAR doc .b",
          "JSON.ARRTRIM doc $.a -2 1",
          "JSON.NUMMULTBY doc $.n 2",
          "JSON.NUMINCRBY doc $.m 1",
          "JSON.MERGE doc $.o '{\"gone\":null}'");

  private static final String OF_REDIS =
      "{\"s\":\"x\",\"b\":true,\"a\":[2],\"n\":3.0,\"m\":1.1,\"o\":{\"gone\":null}}";
  private static final String OF_VALKEY =
      "{\"s\":\"\",\"b\":false,\"a\":[1,2],\"n\":3,\"m\":1.1000000000000001,\"o\":{}}";

  private static EmbeddedCluster cluster;
  private static int raftwood;

  @TempDir Path directory;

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
    send(raftwood, "FLUSHALL");
  }

  static Stream<Arguments> modules() {
    return Stream.of(
        Arguments.of(
            FollowedRedis.REDIS_7, "ReJSON", 20_809, "{} [] " + OF_REDIS, "JSON.DEL doc $.a[-9]"),
        Arguments.of(
            FollowedRedis.REDIS_8,
            "ReJSON",
            80_800,
            "$-1 $-1 " + OF_REDIS,
            "JSON.NUMINCRBY doc $.a[0] 0.1"),
        Arguments.of(
            FollowedRedis.VALKEY, "json", 10_002, "{} [] " + OF_VALKEY, "JSON.SET doc $.*.new 1"));
  }

  @ParameterizedTest
  @MethodSource("modules")
  void aCommandHasTheMeaningOfItsModuleOrStopsTheImport(
      String server, String module, int version, String documents, String doubtful)
      throws Exception {
    try (FollowedRedis redis = new FollowedRedis(server, cluster, directory)) {
      redis.send("MODULE LOAD " + compile(module, version), "SET copied 1");
      CompletableFuture<String> follower = redis.importingAside(1, "--follow");
      await("copied", follower);
      redis.send(CHANGES.toArray(String[]::new));
      redis.send("SET applied 1");
      await("applied", follower);
      assertThat(String.join(" ", get("cart"), get("list"), get("doc"))).isEqualTo(documents);

      redis.send(doubtful);
      assertThat(follower.join()).contains(doubtful.split(" ", 0)[0] + " 'doc'");
    }
  }

  private static void await(String key, CompletableFuture<String> follower) {
    Await.until(
        key,
        Duration.ofMinutes(1),
        () -> {
          assertThat(follower.getNow("")).isEmpty();
          return send(raftwood, "EXISTS " + key).equals(":1");
        });
  }

  private static String get(String key) throws IOException {
    return send(raftwood, "JSON.GET " + key).lines().toList().getLast();
  }

  private Path compile(String module, int version) throws Exception {
    Path source = directory.resolve("module.c");
    Path library = directory.resolve("module.so");
    try (InputStream text = getClass().getResourceAsStream("json-module.c")) {
      Files.copy(text, source);
    }
    Process compiler =
        new ProcessBuilder(
                "cc",
                "-shared",
                "-fPIC",
                "-DNAME=\"" + module + '"',
                "-DVERSION=" + version,
                "-o",
                library.toString(),
                source.toString())
            .redirectErrorStream(true)
            .start();
    String said = compiler.inputReader().readAllAsString();
    assertThat(compiler.waitFor()).as(said).isZero();
    return library;
  }
}
