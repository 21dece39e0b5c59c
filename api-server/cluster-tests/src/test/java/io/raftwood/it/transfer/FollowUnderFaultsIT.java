package io.raftwood.it.transfer;

import static io.raftwood.it.transfer.FollowedRedis.OVER_TLS;
import static io.raftwood.it.transfer.FollowedRedis.REDIS_7;
import static io.raftwood.it.transfer.FollowedRedis.REDIS_8;
import static io.raftwood.it.transfer.FollowedRedis.VALKEY;
import static io.raftwood.it.transfer.FollowedRedis.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.CliProcess;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.applications.Application;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A move under load, during which the follower is killed twice and a leader once. */
@Tag("release")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FollowUnderFaultsIT {
  private static final String BULLMQ = "queues/bullmq_jobs.cjs";
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int KEYS = 20;
  private static final int TICK_MILLIS = 100;
  private static final int BACKLOG = 30;

  private static List<Integer> ports;
  private static ProcessCluster cluster;

  @TempDir Path directory;
  private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger ticks = new AtomicInteger();
  private CliProcess follower;

  @BeforeAll
  static void startCluster(@TempDir Path home) throws Exception {
    Application.assumeInstalled();
    ports = FreePorts.take(3);
    ClusterSpec spec = ClusterSpec.calm().withDataGroups(2).with("redis.allow-flush", "true");
    for (int i = 0; i < ports.size(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", "" + ports.get(i)));
    }
    cluster = ProcessCluster.start(spec, home);
    CliProcess.run(cluster, home, "admin", "databases", "pin", "2").ok();
  }

  @BeforeEach
  void reset() throws IOException {
    for (int i = 0; i < ports.size(); i++) {
      if (!cluster.running(i)) {
        cluster.start(i);
      }
    }
    Await.until(
        "it is empty", LIMIT, () -> RespClient.askOnce(ports.get(0), "FLUSHALL").startsWith("+"));
  }

  @AfterEach
  void stop() throws InterruptedException {
    load.shutdownNow();
    if (follower != null) {
      follower.kill();
    }
  }

  @AfterAll
  static void stopCluster() {
    Optional.ofNullable(cluster).ifPresent(ProcessCluster::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIS_7, REDIS_8, VALKEY, REDIS_8 + OVER_TLS})
  void nothingIsLostOrAppliedTwice(String name) throws Exception {
    Set<String> done = new HashSet<>();
    int survivor;
    try (FollowedRedis redis = new FollowedRedis(name, cluster, directory);
        Application producer = bullMq(redis.port, "submit")) {
      Application worker = bullMq(redis.port, "work");
      Future<?> ticking;
      try (worker) {
        redis.send(forEachKey("SET session:%d v EX 600"));
        ticking =
            load.scheduleWithFixedDelay(
                () -> tick(redis, producer), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
        Await.until("jobs run", LIMIT, () -> !worker.printed("done ").isEmpty(), worker::toString);
        survivor = followUnderFaults(redis);
      }
      done.addAll(worker.printed("done "));
      awaitTicks(BACKLOG);
      assertThat(ticking).isNotDone();
      load.shutdown();
      Await.until("the load ends", LIMIT, load::isTerminated);
      redis.send(forEachKey("EXPIRE session:%d 600"));
      producer.input().close();
      producer.awaitSuccess(LIMIT);

      assertThat(follower.terminate()).as(follower.text()).isZero();
      assertThat(follower.text()).contains("resuming", "caught up", "finished");
      System.out.println(
          name + ": " + ticks + " jobs; " + redis.importing(0, "--all-databases --verify"));
    }
    assertThat(count(survivor)).isEqualTo(ticks.get());
    assertThat(send(survivor, "EXISTS " + String.join(" ", forEachKey("session:%d"))))
        .isEqualTo(":" + KEYS);
    try (Application worker = bullMq(survivor, "work")) {
      Await.until(
          "all jobs are done",
          LIMIT,
          () -> {
            done.addAll(worker.printed("done "));
            return done.size() == ticks.get();
          },
          worker::toString);
    }
  }

  @Test
  void writesThatHaveArrivedOverTlsShareASync() throws Exception {
    try (FollowedRedis redis = new FollowedRedis(REDIS_7 + OVER_TLS, cluster, directory)) {
      follower = CliProcess.start(cluster, directory, redis.arguments("--follow"));
      Await.until("it follows", LIMIT, () -> follower.text().contains("following:"));
      redis.send("SET counter:0 0", "WAIT 1 0");
      follower.process().pause();
      redis.send(Collections.nCopies(1000, "INCR counter:0").toArray(String[]::new));
      redis.send("CONFIG RESETSTAT");
      follower.process().resume();
      Await.until("all are applied", LIMIT, () -> count(ports.get(0)) == 1000);
      assertThat(redis.info("cmdstat_replconf:calls=")).isLessThan(300);
    }
  }

  /** Returns the Redis port of a node that lives. */
  private int followUnderFaults(FollowedRedis redis) throws Exception {
    String[] arguments = redis.arguments("--follow --all-databases");
    follower = CliProcess.start(cluster, directory, arguments);
    awaitCaughtUp(ports.get(0));
    awaitCaughtUp(ports.get(0));
    follower.kill();
    awaitTicks(10_000 / TICK_MILLIS);
    follower = CliProcess.start(cluster, directory, arguments);
    awaitCaughtUp(ports.get(0));
    int leader = cluster.awaitLeader("data-0");
    cluster.kill(leader);
    int survivor = ports.get((leader + 1) % ports.size());
    awaitCaughtUp(survivor);
    follower.kill();
    follower = CliProcess.start(cluster, directory, arguments);
    awaitCaughtUp(survivor);
    return survivor;
  }

  private Application bullMq(int port, String role) throws IOException {
    return new Application(BULLMQ, List.of(port), directory, role, "direct");
  }

  /** The numbers spread the keys over the groups. */
  private static String[] forEachKey(String format) {
    return IntStream.range(0, KEYS).mapToObj(i -> format.formatted(i * 977)).toArray(String[]::new);
  }

  private void tick(FollowedRedis redis, Application producer) {
    try {
      redis.send(forEachKey("INCR counter:%d"));
      redis.send(forEachKey("EXPIRE session:%d 2"));
      producer.input().println(ticks.getAndIncrement());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitTicks(int count) {
    int goal = ticks.get() + count;
    Await.until("the load goes on", LIMIT, () -> ticks.get() >= goal);
  }

  private void awaitCaughtUp(int port) {
    int goal = ticks.get() + 10;
    Await.until(
        "the follower catches up",
        LIMIT,
        () -> {
          assertThat(follower.running()).as(follower.text()).isTrue();
          return count(port) >= goal;
        });
  }

  /** It is 0 while there is no leader. */
  private static int count(int port) throws IOException {
    return RespClient.askOnce(port, "GET", "counter:0")
        .lines()
        .skip(1)
        .mapToInt(Integer::parseInt)
        .sum();
  }
}
