package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.redis.machine.RedisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Real job libraries after jobs have piled up. The programs in {@code test/applications/backlogs}
 * check what becomes of the jobs; this class checks that the group keeps its leader meanwhile.
 *
 * <p>With a larger {@code backlog} than CI's the nodes have default settings, and each program also
 * runs on Redis, to print the times of both.
 */
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class BacklogsIT {
  private static final String GROUP = "data-0";
  private static final int SMALL = 400;
  private static final int JOBS = TestSettings.number("backlog", SMALL);
  private static final boolean LARGE = JOBS > SMALL;
  private static final Duration LIMIT = Duration.ofMinutes(LARGE ? 38 : 3);
  private static final int WORKED = Math.max(24, JOBS / 100);

  @TempDir static Path directory;

  private static List<Integer> ports;
  private static ProcessCluster cluster;

  /** A program, and its arguments. */
  enum Scenario {
    CELERY("celery_backlog.py", "backlog " + JOBS + " " + WORKED),
    SIDEKIQ("sidekiq_backlog.rb", "backlog " + JOBS + " " + WORKED),
    BULLMQ("bullmq_backlog.cjs", "backlog " + JOBS + " " + WORKED),
    RQ("rq_backlog.py", "backlog " + JOBS + " " + WORKED),
    TRIM("bullmq_backlog.cjs", "trim " + Math.max(1200, JOBS / 10)),
    DRAIN("bullmq_backlog.cjs", "drain " + Math.max(100, JOBS / 20)),
    FLOW("bullmq_backlog.cjs", "flow " + Math.max(20, JOBS / 200)),
    OVERDUE("rq_backlog.py", "overdue " + JOBS);

    private final String program;
    private final String arguments;

    Scenario(String program, String arguments) {
      this.program = "backlogs/" + program;
      this.arguments = arguments;
    }

    Application start(int port) throws IOException {
      return new Application(program, List.of(port), directory, arguments.split(" ", -1));
    }
  }

  @BeforeAll
  static void start() throws IOException {
    Application.assumeInstalled();
    assumeTrue(!LARGE || RedisServer.program().isPresent(), "Redis is not installed");
    ports = FreePorts.take(3);
    ClusterSpec spec = LARGE ? new ClusterSpec(3, 1, Map.of(), Map.of(), true) : ClusterSpec.calm();
    for (int i = 0; i < ports.size(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", ports.get(i).toString()));
    }
    cluster = ProcessCluster.start(spec, directory);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  static Stream<Scenario> scenarios() {
    String names = TestSettings.text("backlog-scenarios", "");
    return names.isEmpty()
        ? Stream.of(Scenario.values())
        : Stream.of(names.split(",", -1)).map(Scenario::valueOf);
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void theLibraryGetsThroughAndTheLeaderStays(Scenario scenario) throws IOException {
    int leader = cluster.awaitLeader(GROUP);
    long term = term(leader);
    try (Application ours = scenario.start(ports.get(leader))) {
      ours.awaitSuccess(LIMIT);
      if (LARGE) {
        sayTimes(scenario, ours, stepsOnRedis(scenario));
      }
    }
    assertThat(cluster.awaitLeader(GROUP)).as(cluster::logs).isEqualTo(leader);
    assertThat(term(leader)).as(cluster::logs).isEqualTo(term);
  }

  private static long term(int node) throws IOException {
    return cluster.status(node).replica(GROUP, cluster.node(node).name()).orElseThrow().term();
  }

  private static List<String> stepsOnRedis(Scenario scenario) throws IOException {
    int port = FreePorts.take(1).get(0);
    Path home = Files.createTempDirectory(directory, "redis");
    RedisServer redis =
        RedisServer.start(RedisServer.program().orElseThrow(), home, "--port", "" + port);
    try (redis;
        Application theirs = scenario.start(port)) {
      theirs.awaitSuccess(LIMIT);
      return theirs.printed("step ");
    }
  }

  private static void sayTimes(Scenario what, Application ours, List<String> onRedis) {
    List<String> steps = ours.printed("step ");
    for (int i = 0; i < steps.size(); i++) {
      String seconds = onRedis.get(i).substring(onRedis.get(i).lastIndexOf(' ') + 1);
      TestSettings.say("backlogs", "%s, %s s; Redis %s s".formatted(what, steps.get(i), seconds));
    }
    ours.printed("error ").stream()
        .distinct()
        .forEach(error -> TestSettings.say("backlogs", what + ": " + error));
  }
}
