package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.CounterCheck;
import io.raftwood.bench.torture.check.Observation;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The counters of the Redis workload, which plain writes raise, alone and in pipelines. Some are
 * shared. There a write that was applied twice can pass for another of unknown outcome, so each
 * client also has its own, and takes new ones after such an outcome. Thread-safe.
 */
final class RedisCounters {
  private static final int PIPELINE_MAX = 4;

  private static final List<Counter> SHARED =
      List.of(
          new Counter("INCR counter:0", "GET counter:0"),
          new Counter("INCR counter:1", "GET counter:1"),
          new Counter("HINCRBY counters a 1", "HGET counters a"),
          new Counter("ZINCRBY scores 1 a", "ZSCORE scores a"));

  private final Map<Integer, List<Counter>> owned = new ConcurrentHashMap<>();
  private final Queue<Counter> all = new ConcurrentLinkedQueue<>(SHARED);
  private final AtomicInteger lastKey = new AtomicInteger();
  private final Queue<Observation> counts = new ConcurrentLinkedQueue<>();

  /** The commands that increment and read a counter. */
  private record Counter(String raise, String read) {}

  /** Raises a shared counter; false if the reply was not definite. */
  boolean raiseShared(RedisSession session, int node) {
    return raise(session, node, List.of(any(session, SHARED)), () -> {});
  }

  /** Reads a shared counter; false if that has failed. */
  boolean readShared(RedisSession session, int node) {
    return read(session, node, any(session, SHARED));
  }

  /** Raises the client's own counters; false if a reply was not definite. */
  boolean raiseOwn(RedisSession session, int client, int node) {
    List<Counter> own = owned.computeIfAbsent(client, unused -> newCounters());
    List<Counter> pipeline = new ArrayList<>();
    for (int i = session.random().nextInt(PIPELINE_MAX); i >= 0; i--) {
      pipeline.add(any(session, own));
    }
    return raise(session, node, pipeline, () -> owned.remove(client));
  }

  private List<Counter> newCounters() {
    int key = lastKey.incrementAndGet();
    List<Counter> counters =
        List.of(
            new Counter("INCR own:" + key, "GET own:" + key),
            new Counter("LPUSH pushed:" + key + " x", "LLEN pushed:" + key));
    all.addAll(counters);
    return counters;
  }

  private static Counter any(RedisSession session, List<Counter> counters) {
    return counters.get(session.random().nextInt(counters.size()));
  }

  private boolean raise(RedisSession session, int node, List<Counter> pipeline, Runnable inDoubt) {
    long start = session.now();
    List<Object> replies = session.askAll(node, pipeline.stream().map(Counter::raise).toList());
    long end = session.now();
    for (int i = 0; i < pipeline.size(); i++) {
      String name = pipeline.get(i).read();
      // A broken connection has one reply for all.
      Object reply = replies.get(Math.min(i, replies.size() - 1));
      if (!(reply instanceof Refusal refusal)) {
        counts.add(Observation.of(name, true, start, end, number(reply)));
      } else if (refusal.isUnknown()) {
        counts.add(Observation.unknown(name, start));
        inDoubt.run();
      }
    }
    return replies.stream().noneMatch(Refusal.class::isInstance);
  }

  private boolean read(RedisSession session, int node, Counter counter) {
    long start = session.now();
    Object reply = session.ask(node, counter.read());
    if (reply instanceof Refusal) {
      return false;
    }
    counts.add(Observation.of(counter.read(), false, start, session.now(), number(reply)));
    return true;
  }

  /** Values and scores are bulk strings, and nil is an empty list. */
  private static long number(Object reply) {
    return reply instanceof List ? 0 : Long.parseLong(reply.toString());
  }

  /** The final reads through {@code node}. */
  void readAll(RedisSession session, int node) throws IOException {
    for (Counter counter : all) {
      FinalReads.require(counter.read(), () -> read(session, node, counter));
    }
  }

  CheckResult check() {
    return CounterCheck.check("redis: every increment once", List.copyOf(counts));
  }

  void keep(Path directory) throws IOException {
    Files.write(
        directory.resolve("redis-counters.jsonl"),
        counts.stream().map(Observation::toJson).toList());
  }
}
