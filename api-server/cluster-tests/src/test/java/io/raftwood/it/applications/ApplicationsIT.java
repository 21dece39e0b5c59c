package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.it.applications.JobQueue.Library;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real applications on one cluster of processes: at a follower, on full disks, and while nodes
 * restart or die. It is not the shared cluster, because job libraries need a single data group.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplicationsIT {
  private static final String GROUP = "data-0";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final long QUOTA_BYTES = 16L << 30;

  @TempDir static Path directory;

  private static List<Integer> ports;
  private static List<Integer> sentinels;
  private static ProcessCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    Application.assumeInstalled();
    List<Integer> free = FreePorts.take(6);
    ports = free.subList(0, 3);
    sentinels = free.subList(3, 6);
    ClusterSpec spec =
        ClusterSpec.calm()
            .with("raft.prefer-leader", "false")
            .with("node.drain-delay", "2s")
            .with("disk.quota", QUOTA_BYTES + "B");
    for (int i = 0; i < ports.size(); i++) {
      spec =
          spec.withEnvironment(
              i,
              Map.of(
                  "RAFTWOOD_REDIS_PORT",
                  ports.get(i).toString(),
                  "RAFTWOOD_REDIS_SENTINEL_PORT",
                  sentinels.get(i).toString()));
    }
    cluster = ProcessCluster.start(spec, directory);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** First, while no other client has left anything that could expire. */
  @Test
  @Order(1)
  void thousandsOfIdleClientsFitTheHeapAndAddNoLogEntry() throws Exception {
    try (IdleClients clients = new IdleClients(ports)) {
      clients.connect(4000);
      long before = lastIndex();
      clients.letCallsTimeOut();
      assertThat(lastIndex()).isEqualTo(before);
      clients.assertAllAreServed();
    }
  }

  private static long lastIndex() throws IOException {
    int leader = cluster.awaitLeader(GROUP);
    String name = cluster.node(leader).name();
    return cluster.status(leader).replica(GROUP, name).orElseThrow().indexes().last();
  }

  @ParameterizedTest
  @Order(2)
  @ValueSource(
      strings = {
        "socket_io.cjs",
        "node_stores.cjs",
        "django_cache.py",
        "rails_cache.rb",
        "php_stores.php"
      })
  void anApplicationWorksAtAFollower(String program) throws IOException {
    try (Application application = new Application(program, followerFirst(), directory)) {
      application.awaitSuccess(LIMIT);
    }
  }

  /** The Redis port, asked as a Sentinel, names its own node. */
  @ParameterizedTest
  @Order(3)
  @EnumSource
  void aJobLibraryWorksAtAFollower(Library library) throws IOException {
    try (JobQueue queue = new JobQueue(library, followerFirst(), directory)) {
      queue.submit(10);
      queue.startSubscribedWorker();
      queue.awaitAllDone();
      assertThat(queue.runs()).hasSize(10);
      queue.tryFeatures();
    }
  }

  @Test
  @Order(4)
  void onFullDisksWorkersDrainTheirQueuesAndProducersAreRefused() throws IOException {
    int jobs = 100;
    try (JobQueue celery = new JobQueue(Library.CELERY, followerFirst(), directory);
        JobQueue bullMq = new JobQueue(Library.BULLMQ, followerFirst(), directory);
        RespClient exporter = new RespClient(followerFirst().get(0));
        RespClient client = new RespClient(followerFirst().get(0))) {
      List<JobQueue> queues = List.of(celery, bullMq);
      for (JobQueue queue : queues) {
        queue.submit(jobs);
      }
      queues.forEach(queue -> assertThat(queue.awaitSubmitted()).isEqualTo(jobs));
      client.ask("RPUSH", "list", "a", "b", "c");
      client.ask("XADD", "stream", "1-1", "job", "a");
      client.ask("XGROUP", "CREATE", "stream", "workers", "0");
      try {
        fillDisks(client);
        drainByHand(client);
        for (JobQueue queue : queues) {
          queue.startSubscribedWorker();
          queue.submit(3);
          queue.awaitAllDone();
          assertThat(queue.awaitSubmitted()).isEqualTo(jobs);
          assertThat(queue.exitedWorkers()).isZero();
        }
        awaitAcknowledgements(client);
        assertThat(exporter.ask("SYNC")).contains("no disk space for temporary files");
      } finally {
        emptyDisks(client);
      }
    }
  }

  private static void awaitAcknowledgements(RespClient client) throws IOException {
    client.ask("SELECT", "1");
    awaitReply(client, ":0", "HLEN", "unacked");
    client.ask("SELECT", "2");
    awaitReply(client, ":0", "LLEN", "bull:jobs:active");
  }

  private static void drainByHand(RespClient client) throws IOException {
    assertThat(client.ask("RPUSH", "list", "d")).startsWith("-OOM");
    assertThat(client.ask("XADD", "stream", "*", "job", "b")).startsWith("-OOM");
    assertThat(client.ask("LPOP", "list")).endsWith("\na\r\n");
    assertThat(client.ask("BRPOP", "list", "0")).endsWith("\nc\r\n");
    assertThat(client.ask("BLMOVE", "list", "active", "LEFT", "RIGHT", "0")).endsWith("\nb\r\n");
    assertThat(client.ask("LREM", "active", "1", "b")).isEqualTo(":1\r\n");
    assertThat(client.ask("XREADGROUP GROUP workers one BLOCK 0 STREAMS stream >".split(" ")))
        .contains("1-1");
    assertThat(client.ask("XAUTOCLAIM stream workers other 0 0".split(" "))).contains("1-1");
    assertThat(client.ask("XACK", "stream", "workers", "1-1")).isEqualTo(":1\r\n");
    assertThat(client.ask("XDEL", "stream", "1-1")).isEqualTo(":1\r\n");
  }

  /** A sparse file counts against the quota, and takes no space. */
  private static void fillDisks(RespClient client) throws IOException {
    for (int node = 0; node < cluster.size(); node++) {
      try (RandomAccessFile file = new RandomAccessFile(ballast(node).toFile(), "rw")) {
        file.setLength(QUOTA_BYTES);
      }
    }
    awaitReply(client, "-OOM", "RPUSH", "probe", "1");
  }

  private static void emptyDisks(RespClient client) throws IOException {
    for (int node = 0; node < cluster.size(); node++) {
      Files.deleteIfExists(ballast(node));
    }
    awaitReply(client, ":", "RPUSH", "probe", "1");
  }

  private static Path ballast(int node) {
    return cluster.node(node).data().resolve("ballast");
  }

  private static void awaitReply(RespClient client, String start, String... call) {
    Await.until(
        List.of(call) + " answers " + start,
        LIMIT,
        () -> client.ask(call).startsWith(start),
        cluster::logs);
  }

  @Test
  @Order(5)
  @Tag("release")
  void aRollingRestartLosesNoJobRepeatsNoneAndEndsNoWorker() throws Exception {
    List<JobQueue> queues = allQueues();
    try {
      startLoad(queues, TestSettings.number("job-workers", 1));
      for (int round = TestSettings.number("rolling-restarts", 1); round > 0; round--) {
        restartAllNodes(queues);
      }
      finishLoad(queues, "rolling restart");
      try (RespClient client = new RespClient(ports.get(0))) {
        // A job that is not acknowledged would run again later.
        awaitAcknowledgements(client);
      }
      for (JobQueue queue : queues) {
        assertThat(queue.repeated()).as("jobs that ran twice: %s", queue).isZero();
        assertThat(queue.exitedWorkers()).as("workers that exited: %s", queue).isZero();
      }
    } finally {
      queues.forEach(JobQueue::close);
    }
  }

  /** Takes the master whenever it has not had its turn, so that clients move as often as can be. */
  private static void restartAllNodes(List<JobQueue> queues) throws Exception {
    List<Integer> left = new ArrayList<>(List.of(0, 1, 2));
    int masters = 0;
    while (!left.isEmpty()) {
      int master = master();
      int node = left.remove(Math.max(0, left.indexOf(master)));
      masters += node == master ? 1 : 0;
      cluster.stop(node);
      cluster.start(node);
      queues.forEach(JobQueue::awaitNewJobDone);
    }
    assertThat(masters).as("restarts of the master").isGreaterThanOrEqualTo(2);
  }

  static Stream<Library> librariesUnderFaults() {
    return Stream.of(TestSettings.text("job-libraries", "BULLMQ").split(",")).map(Library::valueOf);
  }

  @ParameterizedTest
  @Order(6)
  @MethodSource("librariesUnderFaults")
  void everyAcknowledgedJobIsDoneWhileTheLeaderAndAFollowerDie(Library library) throws Exception {
    int jobs = TestSettings.number("jobs", 400);
    try (JobQueue queue = new JobQueue(library, sentinels, directory)) {
      queue.startWorkers(4);
      for (int placesAfterLeader = 0; placesAfterLeader < 2; placesAfterLeader++) {
        int victim = (cluster.awaitLeader(GROUP) + placesAfterLeader) % cluster.size();
        int before = queue.runs().size();
        queue.submit(jobs / 2);
        queue.awaitRuns(before + jobs / 8);
        cluster.kill(victim);
        cluster.awaitLeader(GROUP, victim);
        cluster.start(victim);
        queue.awaitSubmitted();
      }
      queue.awaitAllDone();
      assertThat(queue.awaitSubmitted()).isGreaterThan(jobs / 2);
      TestSettings.say("applications", "kills, " + queue.summary());
    }
    cluster.awaitEqualReplicas();
  }

  @Test
  @Order(7)
  @Tag("release")
  void allJobLibrariesGoOnWhileTheMasterIsFrozen() throws Exception {
    List<JobQueue> queues = allQueues();
    try {
      startLoad(queues, 1);
      int master = master();
      cluster.pause(master);
      try {
        cluster.awaitLeader(GROUP, master);
        queues.forEach(JobQueue::awaitNewJobDone);
      } finally {
        cluster.resume(master);
      }
      finishLoad(queues, "frozen master");
    } finally {
      queues.forEach(JobQueue::close);
    }
  }

  private static List<JobQueue> allQueues() {
    return Stream.of(Library.values())
        .map(library -> new JobQueue(library, sentinels, directory))
        .toList();
  }

  private static void startLoad(List<JobQueue> queues, int workers) throws IOException {
    for (JobQueue queue : queues) {
      queue.startWorkers(workers);
    }
    for (JobQueue queue : queues) {
      queue.keepSubmitting(TestSettings.number("job-rate", 5));
    }
    queues.forEach(JobQueue::awaitNewJobDone);
  }

  private static void finishLoad(List<JobQueue> queues, String fault) {
    queues.forEach(JobQueue::stopSubmitting);
    for (JobQueue queue : queues) {
      queue.awaitAllDone();
      TestSettings.say("applications", fault + ", " + queue.summary());
    }
  }

  /** The node that all Sentinels name, once they agree. */
  private static int master() {
    Set<Integer> named = new HashSet<>();
    Await.until(
        "the Sentinels name one master",
        LIMIT,
        () -> {
          named.clear();
          for (int sentinel : sentinels) {
            List<String> reply =
                RespClient.askOnce(sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster")
                    .lines()
                    .toList();
            named.add(Integer.valueOf(reply.getLast()));
          }
          return named.size() == 1;
        },
        cluster::logs);
    return ports.indexOf(named.iterator().next());
  }

  private static List<Integer> followerFirst() {
    List<Integer> order = new ArrayList<>(ports);
    Collections.rotate(order, -cluster.awaitLeader(GROUP) - 1);
    return order;
  }
}
