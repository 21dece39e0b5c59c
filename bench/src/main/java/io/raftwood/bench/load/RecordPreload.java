package io.raftwood.bench.load;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.HustdbRequests;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/** Puts all keys in batches: many keys would take long one at a time. */
final class RecordPreload {
  /** The number of keys from which batching pays off. */
  static final int KEYS_MIN = 20_000;

  /** The protocols that have batches. */
  static final Set<Dialect> DIALECTS = Set.of(Dialect.HUSTDB, Dialect.REDIS, Dialect.REDIS_NO_WAIT);

  private static final int CLIENTS = 8;
  private static final int LINES = 500;
  private static final int BYTES_MAX = 4 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String STORED = "{\"status\":200";

  private final LoadPlan plan;
  private final int keys;
  private final int step;
  private final AtomicInteger next = new AtomicInteger();

  RecordPreload(LoadPlan plan) {
    this.plan = plan;
    this.keys = plan.workload().shape().keys();
    this.step = Math.max(1, Math.min(LINES, BYTES_MAX / plan.workload().shape().valueBytes()));
  }

  /**
   * Puts them.
   *
   * @param progress is told how many keys are taken, by any thread
   * @throws IOException when one is not stored
   */
  void run(LongConsumer progress) throws IOException, InterruptedException {
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    try {
      List<Future<Object>> parts = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        int number = client;
        parts.add(
            clients.submit(() -> {
              if (plan.workload().dialect() == Dialect.HUSTDB) {
                puts(number, progress);
              } else {
                msets(number, progress);
              }
              return null;
            }));
      }
      for (Future<Object> part : parts) {
        part.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("the records could not be put: " + e.getCause().getMessage(), e);
    } finally {
      clients.shutdownNow();
    }
  }

  private void msets(int number, LongConsumer progress) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(plan.endpoint(number), (int) TIMEOUT.toMillis());
      RespClient client = new RespClient(socket);
      for (int first = next.getAndAdd(step); first < keys; first = next.getAndAdd(step)) {
        String reply = client.ask(mset(first, Math.min(keys, first + step))).strip();
        if (!reply.equals("+OK")) {
          throw new IOException("MSET: " + reply);
        }
        progress.accept(first);
      }
    }
  }

  /** Each value is drawn anew: slices of one pool would compress to a fraction of their size. */
  private String[] mset(int first, int end) {
    SplittableRandom random = new SplittableRandom(first);
    byte[] value = new byte[plan.workload().shape().valueBytes()];
    List<String> arguments = new ArrayList<>(List.of("MSET"));
    for (int key = first; key < end; key++) {
      random.nextBytes(value);
      arguments.add(HustdbRequests.name(key));
      arguments.add(new String(value, StandardCharsets.ISO_8859_1));
    }
    return arguments.toArray(String[]::new);
  }

  private void puts(int number, LongConsumer progress) throws IOException {
    HustdbRequests requests = new HustdbRequests(plan.endpoint(number), plan.workload().shape());
    try (HustdbClient client = new HustdbClient(plan.endpoint(number), TIMEOUT)) {
      for (int first = next.getAndAdd(step); first < keys; first = next.getAndAdd(step)) {
        StringBuilder lines = new StringBuilder();
        int end = Math.min(keys, first + step);
        for (int key = first; key < end; key++) {
          requests.putLine(lines, key, key);
        }
        byte[] body = lines.toString().getBytes(StandardCharsets.US_ASCII);
        HttpReply reply = client.request("POST", plan.workload().shape().base() + "/batch", body);
        long stored = reply.text().lines().filter(line -> line.startsWith(STORED)).count();
        if (reply.status() != 200 || stored < end - first) {
          Optional<String> other =
              reply.text().lines().filter(line -> !line.startsWith(STORED)).findFirst();
          throw new IOException(
              "HTTP %d, %d of %d stored, first failure: %s"
                  .formatted(reply.status(), stored, end - first, other.orElse("none")));
        }
        progress.accept(first);
      }
    }
  }
}
