package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cache without TTLs writes ten times its limit beside BullMQ, and the leader is killed once.
 * {@code -Draftwood.it.cache-seconds} sets how long, and {@code cache-mib} the limit.
 */
@Tag("release")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class CacheBesideQueueIT {
  private static final String NAME = "cache-beside-queue";
  private static final String GROUP = "data-0";
  private static final int SECONDS = TestSettings.number("cache-seconds", 1200);
  private static final long LIMIT_BYTES = (long) TestSettings.number("cache-mib", 100) << 20;
  private static final int PAGE_BYTES = 8000;
  private static final long PAGES = 10 * LIMIT_BYTES / PAGE_BYTES;
  private static final int SECONDS_PER_SAMPLE = 5;

  /** Half of what a third of the run writes, which a disk that keeps everything would grow by. */
  private static final long GROWTH_MIB_MAX = PAGES * PAGE_BYTES / 6 >> 20;

  @TempDir Path directory;

  private final List<Integer> ports = FreePorts.take(3);
  private final SplittableRandom random = new SplittableRandom(TestSettings.seed(NAME));
  private final List<Long> diskMib = new ArrayList<>();
  private long written;

  @Test
  void theCacheKeepsItsLimitAndNoJobIsLost() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(spec(), directory)) {
      CommandsHere.Ending limited =
          new CommandsHere(cluster)
              .run("admin databases limit 1 " + LIMIT_BYTES + "B --policy allkeys-lru");
      assertThat(limited.exitCode()).as(limited.err()).isZero();
      int port = ports.get((cluster.awaitLeader(GROUP) + 1) % ports.size());
      try (JobQueue queue = new JobQueue(JobQueue.Library.BULLMQ, List.of(port), directory);
          RespClient cache = new RespClient(port)) {
        cache.ask("SELECT", "1");
        queue.startWorkers(1);
        queue.keepSubmitting(5);
        fill(cluster, cache);
        queue.awaitNewJobDone();
        queue.stopSubmitting();
        queue.awaitAllDone();
        TestSettings.say(NAME, queue.summary());
        assertThat(queue.failures()).isEmpty();
        assertThat(queue.repeated() + queue.exitedWorkers()).isZero();
        assertThat(cachedBytes(cache)).isBetween(LIMIT_BYTES * 3 / 4, LIMIT_BYTES * 5 / 4);
      }
      cluster.awaitEqualReplicas();
    }
    List<Long> peaks = IntStream.range(0, 3).mapToObj(this::peakOfThird).toList();
    TestSettings.say(NAME, "the fullest disk's peaks by third: " + peaks + " MiB");
    assertThat(peaks.get(2)).isLessThanOrEqualTo(peaks.get(1) + GROWTH_MIB_MAX);
  }

  private ClusterSpec spec() {
    ClusterSpec spec = ClusterSpec.calm().with("raft.prefer-leader", "false");
    for (int i = 0; i < ports.size(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", ports.get(i).toString()));
    }
    return spec;
  }

  private void fill(ProcessCluster cluster, RespClient cache) throws Exception {
    long start = System.nanoTime();
    for (int second = 1; second <= SECONDS; second++) {
      write(cache, PAGES * second / SECONDS - written);
      if (second == SECONDS / 4) {
        int leader = cluster.awaitLeader(GROUP);
        cluster.kill(leader);
        cluster.launch(leader);
      }
      if (second % SECONDS_PER_SAMPLE == 0) {
        diskMib.add(
            IntStream.range(0, cluster.size())
                .mapToLong(i -> cluster.node(i).dataBytes() >> 20)
                .max()
                .orElseThrow());
      }
      if (second % (SECONDS / 10) == 0) {
        TestSettings.say(
            NAME,
            "%d s: %d MiB written, %d cached, %d on the first disk"
                .formatted(
                    second,
                    written * PAGE_BYTES >> 20,
                    cachedBytes(cache) >> 20,
                    cluster.node(0).dataBytes() >> 20));
      }
      Await.pause(Math.max(0, start + Duration.ofSeconds(second).toNanos() - System.nanoTime()));
    }
  }

  private void write(RespClient cache, long pages) throws IOException {
    byte[] noise = new byte[PAGE_BYTES / 4 * 3];
    for (long i = 0; i < pages; i++) {
      random.nextBytes(noise);
      String page = Base64.getEncoder().encodeToString(noise);
      String key = "page:" + written++;
      cache.send(
          i % 4 == 0
              ? RespClient.request("HSET", key, "html", page)
              : RespClient.request("SET", key, page));
    }
    for (long i = 0; i < pages; i++) {
      assertThat(cache.reply()).isIn("+OK\r\n", ":1\r\n");
    }
  }

  /** By the number of keys, so not by the size that eviction follows. */
  private static long cachedBytes(RespClient cache) throws IOException {
    return Long.parseLong(cache.ask("DBSIZE").substring(1).strip()) * PAGE_BYTES;
  }

  private long peakOfThird(int third) {
    return Collections.max(
        diskMib.subList(third * diskMib.size() / 3, (third + 1) * diskMib.size() / 3));
  }
}
