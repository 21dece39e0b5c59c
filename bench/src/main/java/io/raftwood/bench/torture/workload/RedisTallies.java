package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The plain writes of the Redis workload: {@code INCR} and {@code LPUSH}, alone, in pipelines, and
 * in pipelined transactions. On a shared counter, a write that was applied twice can pass for
 * another of unknown outcome. So each client has keys of its own, and takes new ones after such an
 * outcome. Thread-safe.
 */
final class RedisTallies {
  private static final int PIPELINE_MAX = 4;

  private final Map<Integer, List<Tally>> current = new ConcurrentHashMap<>();
  private final Queue<Tally> all = new ConcurrentLinkedQueue<>();
  private final AtomicInteger lastKey = new AtomicInteger();
  private final Queue<String> faults = new ConcurrentLinkedQueue<>();

  /** A key's write and read, and how many writes were acknowledged or have an unknown outcome. */
  private record Tally(String write, String read, AtomicInteger done, AtomicInteger unknown) {
    Tally(String write, String read) {
      this(write, read, new AtomicInteger(), new AtomicInteger());
    }
  }

  /** Sends one write or a pipeline; false if a reply was not definite. */
  boolean step(RedisSession session, int client, int node) {
    List<Tally> own = current.computeIfAbsent(client, any -> newTallies());
    List<Tally> pipeline = new ArrayList<>();
    for (int i = session.random().nextInt(PIPELINE_MAX); i >= 0; i--) {
      pipeline.add(own.get(session.random().nextInt(own.size())));
    }
    List<String> writes = pipeline.stream().map(Tally::write).toList();
    List<Object> replies =
        session.random().nextInt(4) == 0
            ? askInTransactions(session, node, writes)
            : session.askAll(node, writes);
    for (int i = 0; i < pipeline.size(); i++) {
      Tally tally = pipeline.get(i);
      // A broken connection has one reply for all.
      Object reply = replies.get(Math.min(i, replies.size() - 1));
      if (!(reply instanceof Refusal refusal)) {
        tally.done().incrementAndGet();
        if (!judge(tally, tally.write(), reply)) {
          current.remove(client);
        }
      } else if (refusal.isUnknown()) {
        tally.unknown().incrementAndGet();
        current.remove(client);
      }
    }
    return replies.stream().noneMatch(Refusal.class::isInstance);
  }

  /** Each write is a transaction; the replies are those that the writes would have had alone. */
  private static List<Object> askInTransactions(
      RedisSession session, int node, List<String> writes) {
    List<Object> replies =
        session.askAll(
            node, writes.stream().flatMap(write -> Stream.of("MULTI", write, "EXEC")).toList());
    if (replies.size() == 1) {
      return replies;
    }
    return IntStream.range(0, writes.size())
        .mapToObj(i -> replies.get(3 * i + 2))
        .map(reply -> reply instanceof List<?> one ? one.get(0) : reply)
        .toList();
  }

  private List<Tally> newTallies() {
    String key = "tally:" + lastKey.incrementAndGet();
    List<Tally> tallies =
        List.of(
            new Tally("INCR " + key, "GET " + key),
            new Tally("LPUSH " + key + ":list x", "LLEN " + key + ":list"));
    all.addAll(tallies);
    return tallies;
  }

  /** The final reads through {@code node}. */
  void readAll(RedisSession session, int node) throws IOException {
    for (Tally tally : all) {
      FinalReads.require(
          tally.read(),
          () -> {
            Object reply = session.ask(node, tally.read());
            if (reply instanceof Refusal) {
              return false;
            }
            judge(tally, tally.read(), reply);
            return true;
          });
    }
  }

  /** Whether the count in {@code reply} is possible; nil, an empty list, counts as 0. */
  private boolean judge(Tally tally, String call, Object reply) {
    long count = reply instanceof List ? 0 : Long.parseLong(reply.toString());
    int done = tally.done().get();
    int unknown = tally.unknown().get();
    boolean possible = count >= done && count <= done + unknown;
    if (!possible) {
      faults.add(
          "%s gave %d after %d acknowledged writes and %d of unknown outcome"
              .formatted(call, count, done, unknown));
    }
    return possible;
  }

  CheckResult check() {
    String name = "redis: plain writes once, none lost";
    if (!faults.isEmpty()) {
      return CheckResult.failed(name, faults.size() + " wrong counts, first " + faults.element());
    }
    int done = all.stream().mapToInt(tally -> tally.done().get()).sum();
    int unknown = all.stream().mapToInt(tally -> tally.unknown().get()).sum();
    return done == 0
        ? CheckResult.unknown(name, "no write was answered")
        : CheckResult.passed(name, done + " writes, " + unknown + " of unknown outcome");
  }
}
