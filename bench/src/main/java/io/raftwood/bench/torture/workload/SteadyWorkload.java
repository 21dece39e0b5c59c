package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.bench.torture.check.WritesCheck;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntPredicate;

/**
 * The load under lasting faults: single writes at the sound nodes, each a log entry of its own.
 * They use the Redis port, whose pipelines can read them all back in seconds.
 */
public final class SteadyWorkload implements Workload {
  /** At their {@link Pace}, they write the 1,024 entries of a log's queue in about five seconds. */
  private static final int CLIENTS = 5;

  private static final int LARGE_EVERY = 25;
  private static final int LARGE_MIN = 2 << 10;
  private static final int LARGE_MAX = 64 << 10;

  /** Large values overwrite each other, so that a snapshot is quickly copied. */
  private static final int LARGE_KEYS = 64;

  private static final int PIPELINE = 500;
  private static final int SHOWN = 10;

  private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
  private final Queue<String> unknown = new ConcurrentLinkedQueue<>();
  private final List<String> missing = new ArrayList<>();
  private int unknownMissing;
  private volatile List<Integer> nodes = List.of(0);
  private volatile IntPredicate busySlots = slot -> true;

  /** Sends all writes to {@code sound} from now on, and most of them to {@code slots}. */
  public void aim(List<Integer> sound, IntPredicate slots) {
    nodes = List.copyOf(sound);
    busySlots = slots;
  }

  @Override
  public String name() {
    return Workloads.STEADY;
  }

  @Override
  public int clientsAlone() {
    return CLIENTS;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new Writer(endpoints, number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (RedisConnection redis =
        new RedisConnection(endpoints.redis().get(0), endpoints.timeout())) {
      missing.addAll(absent(redis, List.copyOf(acknowledged)));
      unknownMissing = absent(redis, List.copyOf(unknown)).size();
    }
  }

  private static List<String> absent(RedisConnection redis, List<String> keys) throws IOException {
    List<Object> values = new ArrayList<>();
    for (int first = 0; first < keys.size(); first += PIPELINE) {
      String[] gets =
          keys.subList(first, Math.min(keys.size(), first + PIPELINE)).stream()
              .map(key -> "GET " + key)
              .toArray(String[]::new);
      FinalReads.require(
          gets[0],
          () -> {
            List<Object> replies = redis.ask(gets);
            return replies.stream().noneMatch(RedisConnection.Refusal.class::isInstance)
                && values.addAll(replies);
          });
    }
    List<String> absent = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (!keys.get(i).equals(values.get(i))) {
        absent.add(keys.get(i));
      }
    }
    return absent;
  }

  @Override
  public List<CheckResult> check() {
    return List.of(
        WritesCheck.check(
            acknowledged.size(),
            unknown.size(),
            unknown.size() - unknownMissing,
            missing.size(),
            missing.stream().limit(SHOWN).toList()));
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("writes-missing.txt"), missing);
  }

  /** One client: keys of its own, each written once with itself as the value. */
  private final class Writer implements Client {
    private final WorkloadClient http;
    private final List<RedisConnection> redis;
    private final Timeline timeline;
    private final int number;
    private int steps;
    private int names;

    Writer(Endpoints endpoints, int number) {
      this.http = endpoints.session(name(), number);
      this.redis =
          endpoints.redis().stream()
              .map(node -> new RedisConnection(node, endpoints.timeout()))
              .toList();
      this.timeline = endpoints.timeline();
      this.number = number;
    }

    @Override
    public boolean step() {
      List<Integer> sound = nodes;
      int node = sound.get(http.random().nextInt(sound.size()));
      if (++steps % LARGE_EVERY == 0) {
        return putLarge(node);
      }
      long start = timeline.now();
      Timeline.End end = set(node, nextKey());
      timeline.operation(name(), node, start, end);
      return end == Timeline.End.DONE;
    }

    private String nextKey() {
      boolean anyGroup = http.random().nextInt(3) == 0;
      String key;
      do {
        key = SlotNames.name("s" + number, names++);
      } while (!anyGroup && !busySlots.test(SlotNames.slot(key)));
      return key;
    }

    private Timeline.End set(int node, String key) {
      try {
        Object reply = redis.get(node).ask("SET " + key + " " + key).get(0);
        if (reply.equals("OK")) {
          acknowledged.add(key);
          return Timeline.End.DONE;
        }
        if (reply instanceof RedisConnection.Refusal refusal && !refusal.isUnknown()) {
          return Timeline.End.REFUSED;
        }
      } catch (IOException e) {
        // No reply came, so the outcome is unknown.
      }
      unknown.add(key);
      return Timeline.End.UNKNOWN;
    }

    private boolean putLarge(int node) {
      String key = SlotNames.name("large" + number, http.random().nextInt(LARGE_KEYS));
      String value = "x".repeat(http.random().nextInt(LARGE_MIN, LARGE_MAX));
      return http.write(node, "/put?key=" + key, value, Optional.empty()).meaning()
          == KvResponse.Meaning.OK;
    }

    @Override
    public void close() {
      http.close();
      redis.forEach(RedisConnection::close);
    }
  }
}
