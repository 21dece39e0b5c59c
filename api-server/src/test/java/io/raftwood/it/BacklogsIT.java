package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.fixtures.FreePorts;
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
import org.junit.jupiter.api.Test;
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
  private static final Duration LIMIT = Duration.ofMinutes(LARGE ? 30 : 3);
  private static final Map<String, String> PROGRAMS =
      Map.of(
          "CELERY", "celery_backlog.py",
          "BULLMQ", "bullmq_backlog.cjs",
          "RQ", "rq_backlog.py",
          "SIDEKIQ", "sidekiq_backlog.rb");

  @TempDir static Path directory;

  private static List<Integer> ports;
  private static ProcessCluster cluster;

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

  static Stream<String> libraries() {
    return Stream.of(TestSettings.text("backlog-libraries", "CELERY,BULLMQ,RQ,SIDEKIQ").split(","));
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void aBacklogIsWorkedOnOutlivesAKilledWorkerAndIsDropped(String library) throws IOException {
    run(library, "backlog", JOBS, Math.max(24, JOBS / 100));
  }

  @Test
  void bullMqEndsAJobThatRemovesManyOldOnes() throws IOException {
    run("BULLMQ", "trim", Math.max(1200, JOBS / 10));
  }

  @Test
  void bullMqDrainsAQueue() throws IOException {
    run("BULLMQ", "drain", Math.max(100, JOBS / 20));
  }

  @Test
  void bullMqAddsALargeFlow() throws IOException {
    run("BULLMQ", "flow", Math.max(20, JOBS / 200));
  }

  @Test
  void anRqWorkerStartsWithManyOverdueEntries() throws IOException {
    run("RQ", "overdue", JOBS);
  }

  private static void run(String library, String scenario, Integer... sizes) throws IOException {
    String program = "backlogs/" + PROGRAMS.get(library);
    String[] arguments =
        Stream.concat(Stream.of(scenario), Stream.of(sizes).map(String::valueOf))
            .toArray(String[]::new);
    int leader = cluster.awaitLeader(GROUP);
    long term = term(leader);
    try (Application ours =
        new Application(program, List.of(ports.get(leader)), directory, arguments)) {
      ours.awaitSuccess(LIMIT);
      if (LARGE) {
        sayTimes(library + " " + scenario, ours, stepsOnRedis(program, arguments));
      }
    }
    assertThat(cluster.awaitLeader(GROUP)).as(cluster::logs).isEqualTo(leader);
    assertThat(term(leader)).as(cluster::logs).isEqualTo(term);
  }

  private static long term(int node) throws IOException {
    return cluster.status(node).replica(GROUP, cluster.node(node).name()).orElseThrow().term();
  }

  private static List<String> stepsOnRedis(String program, String... arguments) throws IOException {
    List<Integer> port = FreePorts.take(1);
    Path home = Files.createTempDirectory(directory, "redis");
    RedisServer redis =
        RedisServer.start(RedisServer.program().orElseThrow(), home, "--port", "" + port.get(0));
    try (redis;
        Application theirs = new Application(program, port, directory, arguments)) {
      theirs.awaitSuccess(LIMIT);
      return theirs.printed("step ");
    }
  }

  private static void sayTimes(String what, Application ours, List<String> onRedis) {
    List<String> steps = ours.printed("step ");
    for (int i = 0; i < steps.size(); i++) {
      String seconds = onRedis.get(i).substring(onRedis.get(i).lastIndexOf(' ') + 1);
      TestSettings.say("backlogs", "%s, %s s; Redis %s s".formatted(what, steps.get(i), seconds));
    }
    ours.printed("timeout ").forEach(error -> TestSettings.say("backlogs", what + ": " + error));
  }
}
