package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.Findings;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Clients with caches at every node. A key is written a few times and then never again, so that no
 * later invalidation makes up for a missing one.
 */
public final class TrackingWorkload implements Workload {
  private static final String PREFIX = "cached:";
  private static final List<String> MODES =
      List.of("", "BCAST NOLOOP PREFIX " + PREFIX, "OPTIN", "BCAST", "OPTOUT");
  private static final int STEPS_PER_KEY = 4;
  private static final int KEYS_IN_USE = 3;
  private static final int LAST_KEYS = 8;

  /** Longer than a node needs to notice that it is behind. */
  private static final Duration SETTLING = Duration.ofSeconds(15);

  private final AtomicInteger steps = new AtomicInteger();
  private final AtomicInteger connections = new AtomicInteger();
  private final Queue<CachingClient> stillOpen = new ConcurrentLinkedQueue<>();
  private Findings findings = newFindings();

  @Override
  public String name() {
    return Workloads.TRACKING;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new TrackingClient(endpoints, number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 99)) {
      stillOpen.add(new CachingClient(endpoints, session.anyNode(), ""));
      // A connection to a node that has died unnoticed ends with its next request.
      sendToAll(client -> client.require("CLIENT ID"));
      writeLastKeys(session);
      long end = System.nanoTime() + SETTLING.toNanos();
      boolean last;
      do {
        last = System.nanoTime() - end > 0;
        Pace.afterFailure();
        compare(session);
      } while (!last && !findings.violations().isEmpty());
    } finally {
      stillOpen.forEach(CachingClient::close);
    }
  }

  /** A fault may have emptied every cache; the connections that outlived it must still track. */
  private void writeLastKeys(RedisSession session) throws IOException {
    for (int number = -1; number >= -LAST_KEYS; number--) {
      String key = key(number);
      sendToAll(client -> client.load(key, session.random()));
      if (number % 2 == 0) {
        FinalReads.require(
            key, () -> session.ask(session.anyNode(), "SET " + key + " last").equals("OK"));
      }
    }
  }

  private void sendToAll(Consumer<CachingClient> request) throws IOException {
    stillOpen.forEach(request);
    FinalReads.require(
        "the replies to clients with caches",
        () -> stillOpen.stream().allMatch(client -> !client.poll() || client.isIdle()));
  }

  /** Consecutive numbers alone would have neighbouring slots, and so one group. */
  private static String key(int number) {
    return PREFIX + Integer.toHexString(number * 0x9e3779b1);
  }

  private void compare(RedisSession session) throws IOException {
    stillOpen.forEach(CachingClient::poll);
    Map<String, Object> stored = new HashMap<>();
    for (String key :
        stillOpen.stream()
            .flatMap(client -> client.cache().keySet().stream())
            .distinct()
            .toList()) {
      FinalReads.require(
          key,
          () -> {
            stored.put(key, session.ask(session.anyNode(), "GET " + key));
            return !(stored.get(key) instanceof Refusal);
          });
    }
    findings = newFindings();
    for (CachingClient client : stillOpen) {
      client
          .cache()
          .forEach((key, value) ->
              findings.expect(
                  value.equals(stored.get(key)),
                  "%s has %s for %s, not %s".formatted(client, value, key, stored.get(key))));
    }
  }

  private static Findings newFindings() {
    return new Findings("tracking: no old value cached", "cached values");
  }

  @Override
  public List<CheckResult> check() {
    return List.of(findings.result());
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("tracking-old-values.txt"), findings.violations());
  }

  private final class TrackingClient implements Client {
    private final Endpoints endpoints;
    private final RedisSession redis;
    private final WorkloadClient http;
    private final List<CachingClient> caches = new ArrayList<>();

    TrackingClient(Endpoints endpoints, int number) {
      this.endpoints = endpoints;
      this.redis = endpoints.redisSession(name(), number);
      this.http = endpoints.session(name(), number);
      for (int node = 0; node < endpoints.redis().size(); node++) {
        caches.add(connect(node));
      }
    }

    private CachingClient connect(int node) {
      return new CachingClient(
          endpoints, node, MODES.get(connections.getAndIncrement() % MODES.size()));
    }

    @Override
    public boolean step() {
      for (int node = 0; node < caches.size(); node++) {
        if (!caches.get(node).poll()) {
          caches.set(node, connect(node));
        }
      }
      int step = steps.incrementAndGet();
      String key = key(step / STEPS_PER_KEY + redis.random().nextInt(KEYS_IN_USE));
      // These requests are still in flight during the write below.
      caches.get(redis.anyNode()).write(key, "own" + step);
      caches.forEach(cache -> cache.load(key, redis.random()));
      boolean answered = write(key, "v" + step);
      // These meet its invalidation instead.
      caches.stream().filter(CachingClient::poll).forEach(cache -> cache.load(key, redis.random()));
      return answered;
    }

    private boolean write(String key, String value) {
      int way = redis.random().nextInt(6);
      if (way == 0) {
        http.write(http.anyNode(), "/put?key=" + key, value, Optional.empty());
        return true;
      }
      String request =
          switch (way) {
            case 1 -> "DEL " + key;
            case 2 -> "PSETEX " + key + " 300 " + value;
            default -> "SET " + key + " " + value;
          };
      return !(redis.ask(redis.anyNode(), request) instanceof Refusal);
    }

    @Override
    public void close() {
      stillOpen.addAll(caches);
      redis.close();
      http.close();
    }
  }
}
