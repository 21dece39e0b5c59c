package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.Findings;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * The workload of caches. One database is flushed again and again, and one outgrows its limit. The
 * database between them has keys of the same names, and must keep them all.
 */
public final class CachesWorkload implements Workload {
  private static final int FLUSHED = 6;
  private static final int KEPT = 7;
  private static final int EVICTING = 8;
  private static final long LIMIT_BYTES = 1 << 20;
  private static final String PAGE = "x".repeat(16_000);
  private static final int STEPS_PER_FLUSH = 20;
  private static final int NAMES_PER_READ = 100;

  private final Limiting limits;
  private final Queue<String> stored = new ConcurrentLinkedQueue<>();
  private final Queue<String> cached = new ConcurrentLinkedQueue<>();
  private final AtomicLong flushesSent = new AtomicLong();
  private final AtomicLong flushesAcknowledged = new AtomicLong();
  private final AtomicLong lastFlushAcknowledged = new AtomicLong();
  private final AtomicLong evicted = new AtomicLong();
  private final Findings kept = new Findings("caches: no key lost in another database", "reads");
  private final Findings flushes = new Findings("caches: flushes atomic and in order", "reads");

  /** Gives a database a limit with eviction. */
  public interface Limiting {
    void evictAbove(int database, long bytes) throws IOException;
  }

  /**
   * Two keys of one slot that a transaction has written.
   *
   * @param flushesBefore how many were acknowledged when it began
   * @param flushesSent how many were sent when it was acknowledged
   */
  private record Pair(String names, long flushesBefore, long flushesSent) {}

  public CachesWorkload(Limiting limits) {
    this.limits = limits;
  }

  @Override
  public String name() {
    return Workloads.CACHES;
  }

  @Override
  public List<Integer> spreadDatabases(int clients) {
    return List.of(FLUSHED, KEPT, EVICTING);
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    FinalReads.require(
        "the limit",
        () -> {
          limits.evictAbove(EVICTING, LIMIT_BYTES);
          return true;
        });
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new Visitor(endpoints.redisSession(name(), number), number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (Visitor last = new Visitor(endpoints.redisSession(name(), 99), 99)) {
      for (int node = 0; node < endpoints.redis().size(); node++) {
        last.countMissing(
            node,
            KEPT,
            List.copyOf(stored),
            lost -> kept.expect(lost == 0, lost + " acknowledged keys are missing"));
      }
      last.countMissing(0, EVICTING, List.copyOf(cached), evicted::addAndGet);
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "caches: flushed and evicted";
    String detail =
        flushesAcknowledged + " flushes, " + evicted + " of " + cached.size() + " keys evicted";
    boolean both = flushesAcknowledged.get() > 0 && evicted.get() > 0;
    return List.of(
        kept.result(),
        flushes.result(),
        both ? CheckResult.passed(name, detail) : CheckResult.skipped(name, detail));
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("caches-stored.txt"), stored);
    Files.write(directory.resolve("caches-flushes.txt"), flushes.violations());
  }

  private final class Visitor implements Client {
    private final RedisSession session;
    private final int number;
    private final List<Pair> pairs = new ArrayList<>();
    private int steps;

    Visitor(RedisSession session, int number) {
      this.session = session;
      this.number = number;
    }

    @Override
    public boolean step() {
      int node = session.anyNode();
      String name = session.random().nextInt(1_000_000) + ":" + number + ":" + steps++;
      return write(node, KEPT, name, "kept", stored)
          && write(node, EVICTING, name, PAGE, cached)
          && select(node, FLUSHED)
          && writePair(node, name)
          && (session.random().nextInt(STEPS_PER_FLUSH) > 0 || flush(node))
          && readPair(session.anyNode());
    }

    private boolean write(
        int node, int database, String name, String value, Queue<String> acknowledged) {
      List<String> ofAllTypes =
          List.of(
              "SET %s %s",
              "HSET %s f %s", "RPUSH %s %s", "SADD %s %s", "ZADD %s 1 %s", "XADD %s * f %s");
      String request = ofAllTypes.get(steps % ofAllTypes.size()).formatted(name, value);
      return select(node, database)
          && !(session.ask(node, request) instanceof Refusal)
          && acknowledged.add(name);
    }

    private boolean writePair(int node, String name) {
      // "Aa" and "BB" have the same hash.
      String page = name + "Aa";
      String tag = name + "BB";
      long before = flushesAcknowledged.get();
      Object reply =
          session.transaction(
              node, List.of("SET " + page + " html EX 9999", "SADD " + tag + " " + page));
      return reply instanceof List<?>
          && pairs.add(new Pair(page + " " + tag, before, flushesSent.get()));
    }

    private boolean flush(int node) {
      long serial = flushesSent.incrementAndGet();
      if (!session.ask(node, "FLUSHDB").equals("OK")) {
        return false;
      }
      lastFlushAcknowledged.accumulateAndGet(serial, Math::max);
      flushesAcknowledged.incrementAndGet();
      return true;
    }

    private boolean readPair(int node) {
      Pair pair =
          pairs.get(Math.max(0, pairs.size() - 1 - session.random().nextInt(STEPS_PER_FLUSH / 2)));
      boolean flushed = lastFlushAcknowledged.get() > pair.flushesSent();
      if (!select(node, FLUSHED)
          || !(session.ask(node, "EXISTS " + pair.names()) instanceof Long found)) {
        return false;
      }
      boolean spared = flushesSent.get() == pair.flushesBefore();
      flushes.expect(
          found == 0 && !spared || found == 2 && !flushed,
          found + " keys exist of " + pair + ", flushed since: " + flushed);
      return true;
    }

    void countMissing(int node, int database, List<String> names, LongConsumer missing)
        throws IOException {
      for (int from = 0; from < names.size(); from += NAMES_PER_READ) {
        List<String> some = names.subList(from, Math.min(names.size(), from + NAMES_PER_READ));
        FinalReads.require(
            "database " + database,
            () -> {
              if (select(node, database)
                  && session.ask(node, "EXISTS " + String.join(" ", some)) instanceof Long found) {
                missing.accept(some.size() - found);
                return true;
              }
              return false;
            });
      }
    }

    private boolean select(int node, int database) {
      return session.ask(node, "SELECT " + database).equals("OK");
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
