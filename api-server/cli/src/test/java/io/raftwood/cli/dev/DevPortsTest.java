package io.raftwood.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import io.raftwood.cli.RaftwoodMain;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.NodeLaunch;
import io.raftwood.server.config.RedisConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code dev} chooses, remembers and advises before it launches a node. */
class DevPortsTest {
  private static final Pattern ADVICE = Pattern.compile("--http-port (\\d+) --raft-port (\\d+)");

  @TempDir private Path directory;
  private ServerSocket taken;

  @BeforeEach
  void takePort() throws IOException {
    taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
  }

  @AfterEach
  void freePort() throws IOException {
    taken.close();
  }

  @Test
  void otherPortsAreProposedAndNothingIsKept() {
    CliRun run = dev(taken.getLocalPort(), 10_000);
    assertThat(run.exitCode()).isEqualTo(1);
    Matcher advice = ADVICE.matcher(run.err());
    assertThat(advice.find()).as(run.err()).isTrue();
    assertThat(Integer.parseInt(advice.group(1))).isNotEqualTo(taken.getLocalPort());
    assertThat(run.err()).contains("nothing was started").contains("choose others");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theShapeOfAClusterThatNeverStartedBindsNobody() {
    DevCluster.plan(directory, new DevCluster.Shape(3, 1, 10_000, 10_100))
        .write(Map.of(), List.of(), Map.of());
    assertThat(dev(taken.getLocalPort(), 10_200).err()).contains("choose others");
  }

  @Test
  void aClusterThatHasDataKeepsItsPorts() throws IOException {
    DevCluster.plan(directory, new DevCluster.Shape(1, 1, taken.getLocalPort(), 10_100))
        .write(Map.of(), List.of(), Map.of());
    Files.createDirectories(directory.resolve("n1"));
    assertThat(dev(taken.getLocalPort(), 10_100).err())
        .contains("keeps its ports")
        .contains("--data DIR --http-port ");
    assertThat(dev(10_300, 10_100).err()).contains("holds a cluster of 1 node and");
  }

  @Test
  void thatThereIsToBeNoPortForRedisIsRemembered() {
    DevCluster cluster = DevCluster.plan(directory, new DevCluster.Shape(2, 1, 10_000, 10_100));
    PrintWriter err = new PrintWriter(Writer.nullWriter());
    cluster.write(
        Map.of(),
        List.of(),
        Map.of(
            RedisConfig.PORT, DevRedisPorts.REDIS.choose(cluster, 0, DevProcesses::isFree, err)));
    assertThat(DevRedisPorts.REDIS.first(Optional.empty(), Optional.of(cluster))).isZero();
    cluster.write(Map.of(), List.of(), Map.of(RedisConfig.PORT, Map.of("n2", 12_001)));
    assertThat(DevRedisPorts.REDIS.first(Optional.empty(), Optional.of(cluster))).isEqualTo(12_000);
    cluster.write(Map.of(), List.of(), Map.of());
    assertThat(DevRedisPorts.REDIS.first(Optional.empty(), Optional.of(cluster))).isEqualTo(6379);
  }

  @Test
  void aSentinelPortNeedsARedisPortAndIsNoneOfThem() {
    DevCluster cluster = DevCluster.plan(directory, new DevCluster.Shape(3, 1, 10_000, 10_100));
    Map<String, Integer> redis = Map.of("n1", 12_000, "n3", 12_002);
    PrintWriter err = new PrintWriter(Writer.nullWriter());
    assertThat(DevRedisPorts.besides(redis, cluster, 12_002, DevProcesses::isFree, err))
        .isEqualTo(Map.of("n3", 12_004));
  }

  @Test
  void aClusterLeavesThePortsThatAnotherHasChosenButNotBoundYet() throws IOException {
    prepare(
        10_000,
        12_000,
        () -> {
          assertThat(prepare(10_010, 12_010, () -> {}))
              .contains("n1 has no Sentinel port: 12100 is taken");
          assertThat(prepare(10_020, 12_000, () -> {}))
              .contains("n1 has no port for Redis clients: 12000 is taken");
        });
    assertThat(Files.readString(directory.resolve("10000/n1.yaml"))).contains("'12000'", "'12100'");
    assertThat(Files.readString(directory.resolve("10010/n1.yaml"))).doesNotContain("'12100'");

    prepare(10_030, 12_000, () -> {});
    assertThat(Files.readString(directory.resolve("10030/n1.yaml"))).contains("'12000'", "'12100'");
  }

  @Test
  void aStartKeepsTheSettingsThatItDoesNotName() throws IOException {
    String options =
        "--nodes 1 --http-port 10000 --raft-port 10100 --redis-port 0 --data " + directory;
    prepare(
        options
            + " --set auth.enabled=true --set history.retention=1h --set auth.admin-password-file=pw",
        () -> {});
    Files.createDirectories(directory.resolve("n1"));

    assertThat(prepare(options + " --set history.retention=2h", () -> {}))
        .contains("keeping --set auth.enabled=true");
    prepare(options, () -> {});
    assertThat(settings(directory))
        .containsExactly(
            "history.retention=2h",
            "auth.enabled=true",
            "auth.admin-password-file=" + Path.of("pw").toAbsolutePath());

    prepare(options + " --set history.retention=0", () -> {});
    assertThat(prepare(options, () -> {})).doesNotContain("history");
    prepare(options + " --fresh", () -> {});
    assertThat(settings(directory)).isEmpty();
  }

  private static List<String> settings(Path home) {
    return DevCluster.open(home).orElseThrow().settingsMissingIn(List.of());
  }

  @Test
  void aClusterThatIsMovedUsesItsOwnData() throws IOException {
    prepare(10_000, 0, () -> {});
    Path moved = Files.move(directory.resolve("10000"), directory.resolve("moved"));
    DevNode node = DevCluster.open(moved).orElseThrow().nodes().get(0);
    assertThat(node.settings().config().node().dataDir()).isEqualTo(moved.resolve("n1"));
  }

  @Test
  void nodesGetTheZonesInTurnAndKeepThem() throws IOException {
    String options =
        "--nodes 5 --http-port 10000 --raft-port 10100 --redis-port 0 --data " + directory;
    prepare(options + " --zones a,b,c", () -> {});
    assertThat(zones()).containsExactly("a", "b", "c", "a", "b");

    Files.createDirectories(directory.resolve("n1"));
    assertThat(prepare(options, () -> {})).doesNotContain("warning");
    assertThat(zones()).containsExactly("a", "b", "c", "a", "b");
    prepare(options + " --zones x,y", () -> {});
    assertThat(zones()).containsExactly("x", "y", "x", "y", "x");
    prepare(options + " --fresh", () -> {});
    assertThat(zones()).containsOnly("");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--zones=", "--zones=a,,b", "--zones=a,", "--zones=a,b/c"})
  void badZonesAreRefusedBeforeAnythingIsDeleted(String option) throws IOException {
    DevCluster.plan(directory, new DevCluster.Shape(1, 1, 10_000, 10_100))
        .write(Map.of(), List.of(), Map.of());
    Path data = Files.createDirectories(directory.resolve("n1"));
    CliRun run = CliRun.of("dev", "--fresh", "--data", directory.toString(), option);
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("zone");
    assertThat(data).exists();
  }

  @Test
  void thereIsAClusterPortOnceItWasAskedFor() throws IOException {
    String options =
        "--nodes 2 --http-port 10000 --raft-port 10100 --redis-port 12000 --sentinel-port 0 --data "
            + directory;
    prepare(options, () -> {});
    assertThat(clusterPorts()).containsExactly(0, 0);
    Files.createDirectories(directory.resolve("n1"));
    assertThat(prepare(options + " --cluster-port 12001", () -> {}))
        .contains("n1 has no cluster port: 12001 is taken");
    prepare(options, () -> {});
    assertThat(clusterPorts()).containsExactly(0, 12_002);
  }

  private List<Integer> clusterPorts() {
    return DevCluster.open(directory).orElseThrow().nodes().stream()
        .map(node -> node.settings().config().redis().bound(RedisConfig.CLUSTER_PORT))
        .toList();
  }

  private List<String> zones() {
    return DevCluster.open(directory).orElseThrow().nodes().stream()
        .map(node -> node.settings().config().node().zone())
        .toList();
  }

  /**
   * Runs {@code dev} until it would launch its node, then {@code meanwhile}; returns its output.
   */
  private String prepare(int http, int redis, Runnable meanwhile) {
    return prepare(
        "--nodes 1 --http-port %d --raft-port %d --redis-port %d --sentinel-port 12100 --data %s"
            .formatted(http, http + 100, redis, directory.resolve("" + http)),
        meanwhile);
  }

  private String prepare(String options, Runnable meanwhile) {
    Supplier<NodeLaunch> launch =
        () -> {
          meanwhile.run();
          throw new CommandFailedException(ExitCode.FAILED, "not launched");
        };
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output);
    new RaftwoodMain(new CliContext(config -> 0, launch, Map.of(), StandardStreams.ofProcess()))
        .execute(out, out, ("dev " + options).split(" "));
    assertThat(output.toString()).contains("not launched");
    return output.toString();
  }

  private CliRun dev(int http, int raft) {
    String ports = "--http-port " + http + " --raft-port " + raft;
    String line = "dev --detach --nodes 1 " + ports + " --data " + directory;
    return CliRun.of(line.split(" "));
  }
}
