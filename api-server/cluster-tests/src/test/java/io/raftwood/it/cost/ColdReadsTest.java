package io.raftwood.it.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.workload.TreeCalls;
import io.raftwood.storage.DiskReads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients of a cluster whose reads of the disk are held back. */
@Tag("cluster")
@Tag("long")
class ColdReadsTest {
  private static final int THREADS = 16;
  private static final int CLIENTS = THREADS + 4;
  private static final int KEYS = 2 * CLIENTS;

  /** Too large for the row cache, and for two in a block. */
  private static final String FILLER = "x".repeat(9000);

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final List<Integer> PORTS = new ArrayList<>();
  private static EmbeddedCluster cluster;

  private final ExecutorService clients = Executors.newCachedThreadPool();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final AtomicInteger held = new AtomicInteger();
  private final Set<String> readers = ConcurrentHashMap.newKeySet();
  private Runnable stopListening;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    ClusterSpec spec = ClusterSpec.calm().with("storage.read-threads", "" + THREADS);
    PORTS.addAll(FreePorts.take(spec.nodes()));
    for (int i = 0; i < spec.nodes(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", PORTS.get(i).toString()));
    }
    cluster = EmbeddedCluster.start(spec, directory);
    tree(0, "create", "tree_id=t");
    StringBuilder entries = new StringBuilder();
    // The first and last blocks are shared with other rows, and a seek reads its neighbours.
    for (int i = -1; i <= KEYS; i++) {
      redis(0, "MSET", "redis" + name(i), name(i) + FILLER, "http" + name(i), name(i) + FILLER);
      redis(0, "XADD", "stream" + name(i), "1-1", "f", FILLER + FILLER);
      redis(0, "XADD", "stream" + name(i), "2-1", "f", name(i) + FILLER + FILLER);
      for (String suffix : List.of("a", "b", "c", "d", "e")) {
        entries.append(name(i)).append(suffix).append('\t').append(FILLER).append('\n');
      }
    }
    assertThat(http(0, "POST", "/dt/load?tree_id=t", entries.toString())).contains("success");
    http(0, "POST", "/admin/snapshot", "");
    redis(0, "SET", "hot", "cached");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private void holdReads(DiskReads disk) {
    disk.assumeSlow();
    stopListening =
        disk.listen((reads, nanos) -> {
          String thread = Thread.currentThread().getName();
          readers.add(thread);
          if (thread.equals("disk-read")) {
            held.incrementAndGet();
            released.join();
          }
        });
  }

  @AfterEach
  void release() {
    stopListening.run();
    released.complete(null);
    clients.shutdown();
  }

  @ParameterizedTest
  @CsvSource({"GET,0", "GET,1", "get,0", "get,1", "seek,0", "seek,1", "XREAD,0", "XREAD,1"})
  void coldReadsWaitTogetherAndHoldUpNobodyElse(String read, int follower) throws Exception {
    int leader = cluster.awaitLeader("data-0");
    int node = (leader + follower) % cluster.size();
    // A tree is read at the client's node, after a read index.
    DiskReads disk = cluster.disk(read.equals("seek") ? node : leader);
    holdReads(disk);
    List<Future<?>> replies = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      String key = name(follower * CLIENTS + i);
      replies.add(clients.submit(() -> assertThat(read(read, node, key)).contains(key)));
    }
    Await.until(
        "the pool is full, and further reads wait",
        LIMIT,
        () -> held.get() == THREADS && disk.usage(DiskReads.Lane.SHORT).queued() > 0,
        () -> held + " reads are held, of " + readers);

    assertThat(redis(node, "PING")).contains("PONG");
    assertThat(redis(node, "GET", "hot")).contains("cached");
    assertThat(http(node, "GET", "/get?key=hot", "")).isEqualTo("cached");
    assertThat(redis(node, "SET", "hot", "cached")).contains("OK");
    http(node, "GET", "/livez", "");
    assertThat(held).hasValue(THREADS);

    released.complete(null);
    for (Future<?> reply : replies) {
      reply.get();
    }
    assertThat(readers).noneMatch(thread -> thread.matches("(?i).*(http|bolt|netty|blocking).*"));
  }

  private static String read(String read, int node, String key) throws IOException {
    return switch (read) {
      case "GET" -> redis(node, "GET", "redis" + key);
      case "get" -> http(node, "GET", "/get?key=http" + key, "");
      case "seek" -> tree(node, "seek", "tree_id=t&key=" + key + "c");
      default -> redis(node, "XREAD", "BLOCK", "0", "STREAMS", "stream" + key, "1-1");
    };
  }

  private static String name(int number) {
    return Integer.toString(7001 + number);
  }

  private static String redis(int node, String... command) throws IOException {
    try (RespClient client = new RespClient(PORTS.get(node))) {
      return client.ask(command);
    }
  }

  private static String tree(int node, String call, String form) throws IOException {
    try (TreeCalls calls = new TreeCalls(cluster, node)) {
      return calls.once(call, form, call).data();
    }
  }

  private static String http(int node, String method, String target, String body)
      throws IOException {
    var reply = new PlainHttp(cluster).ask(node, method, target, "", body);
    assertThat(reply.status()).as(reply.text()).isEqualTo(200);
    return reply.text();
  }
}
