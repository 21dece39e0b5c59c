package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.it.applications.JobQueue.Library;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * One group becomes four while four job libraries work, each in its own database and with its
 * default key names, beside plain keys in database 0.
 */
@Tag("release")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ApplicationsGrowthIT {
  private static final String NAME = "applications grow";
  private static final int NODES = 4;
  private static final int KEYS = TestSettings.number("plain-keys", 5000);
  private static final int PIPELINE = 500;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  void growthPinsTheQueuesAndLosesNoJob() throws Exception {
    Application.assumeInstalled();
    List<Integer> ports = FreePorts.take(NODES);
    List<JobQueue> queues =
        Stream.of(Library.values()).map(one -> new JobQueue(one, ports, directory)).toList();
    try (Cluster cluster = ProcessCluster.start(spec(ports), directory)) {
      forEachKey(ports.get(0), key -> "SET plain:" + key + " " + key, key -> "+OK");
      for (JobQueue queue : queues) {
        queue.startSubscribedWorker();
        queue.keepSubmitting(TestSettings.number("job-rate", 5));
      }
      queues.forEach(JobQueue::awaitNewJobDone);

      TestSettings.say(NAME, grow(cluster));

      queues.forEach(JobQueue::awaitNewJobDone);
      queues.forEach(JobQueue::stopSubmitting);
      for (JobQueue queue : queues) {
        assertUnharmed(queue);
      }
      for (int port : ports) {
        assertThat(RespClient.askOnce(port, "INFO", "errorstats"))
            .contains("# Errorstats")
            .doesNotContain("CROSSSLOT");
      }
      assertSpread(cluster);
      forEachKey(ports.get(NODES - 1), key -> "GET plain:" + key, key -> "\n" + key);
      assertThat(RespClient.askOnce(ports.get(0), "DBSIZE")).isEqualTo(":" + KEYS + "\r\n");
      TestSettings.say(NAME, new CommandsHere(cluster).run("admin databases").ok());
      new CommandsHere(cluster).run("admin check").ok();
    } finally {
      queues.forEach(JobQueue::close);
    }
  }

  private static ClusterSpec spec(List<Integer> ports) {
    ClusterSpec spec = ClusterSpec.calm().withNodes(NODES).with("cache.enabled", "false");
    for (int node = 0; node < NODES; node++) {
      spec = spec.withEnvironment(node, Map.of("RAFTWOOD_REDIS_PORT", "" + ports.get(node)));
    }
    return spec;
  }

  private static void forEachKey(
      int port, IntFunction<String> request, IntFunction<String> replyEnd) throws IOException {
    try (RespClient client = new RespClient(port)) {
      for (int first = 0; first < KEYS; first += PIPELINE) {
        int end = Math.min(KEYS, first + PIPELINE);
        client.send(
            IntStream.range(first, end)
                .mapToObj(request)
                .collect(Collectors.joining("\r\n", "", "\r\n")));
        for (int key = first; key < end; key++) {
          assertThat(client.reply()).endsWith(replyEnd.apply(key) + "\r\n");
        }
      }
    }
  }

  /** A node may be too busy for the survey. That refusal changes nothing. */
  private static String grow(Cluster cluster) {
    AtomicReference<CommandsHere.Ending> grow = new AtomicReference<>();
    Await.until(
        "all nodes respond",
        Cluster.READY_LIMIT,
        () -> {
          grow.set(new CommandsHere(cluster).run("admin grow"));
          return !grow.get().err().contains("is not up");
        },
        cluster::logs);
    assertThat(grow.get().ok())
        .contains("pin database 1", "pin database 2", "pin database 3", "pin database 4");
    Await.until(
        "the growth is done",
        Duration.ofMinutes(4).plusMillis(KEYS),
        () -> growth(cluster).getBooleanValue("done"),
        cluster::logs);
    return grow.get().out() + grow.get().err();
  }

  /** The features send requests that the guard has not seen before the splits. */
  private static void assertUnharmed(JobQueue queue) throws IOException {
    queue.awaitAllDone();
    TestSettings.say(NAME, queue.summary());
    assertThat(queue.failures()).as("%s", queue).isEmpty();
    assertThat(queue.exitedWorkers()).as("workers that exited: %s", queue).isZero();
    queue.tryFeatures();
  }

  private static void assertSpread(Cluster cluster) throws IOException {
    List<JSONObject> groups = growth(cluster).getList("groups", JSONObject.class);
    assertThat(groups)
        .map(group -> group.getList("databases", Integer.class))
        .map(pinned -> pinned.stream().filter(database -> database <= 4).toList())
        .containsExactlyInAnyOrder(List.of(1), List.of(2), List.of(3), List.of(4));
    assertThat(groups)
        .flatMap(group -> group.getList("voters", String.class))
        .containsOnly("n1", "n2", "n3", "n4");
  }

  private static JSONObject growth(Cluster cluster) throws IOException {
    return JSON.parseObject(new PlainHttp(cluster).ask(0, "GET", "/admin/growth", "", "").text());
  }
}
