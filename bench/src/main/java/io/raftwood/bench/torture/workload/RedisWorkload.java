package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.CounterCheck;
import io.raftwood.bench.torture.check.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * The Redis workload. Counters of all types are incremented, and no increment may count twice.
 * Transfers watch two accounts, read them and write the new balances: a stale balance or a partial
 * transfer changes the total. A client never retries a command of unknown outcome. Registers and
 * pipelines are in {@link RedisStrings}, exact counts of plain writes in {@link RedisTallies}.
 */
public final class RedisWorkload implements Workload {
  private static final int ACCOUNTS = 5;
  private static final long BALANCE = 100;

  /** Further clients send only plain writes, in bursts, so that faults meet some in flight. */
  private static final int MIXED_CLIENTS = 5;

  private static final int BURST = 10;

  private static final List<Counter> COUNTERS =
      List.of(
          new Counter("INCR counter:0", "GET counter:0"),
          new Counter("INCR counter:1", "GET counter:1"),
          new Counter("HINCRBY counters a 1", "HGET counters a"),
          new Counter("ZINCRBY scores 1 a", "ZSCORE scores a"));

  private final Queue<RedisClient> clients = new ConcurrentLinkedQueue<>();
  private final Queue<Observation> counts = new ConcurrentLinkedQueue<>();
  private final Queue<String> faults = new ConcurrentLinkedQueue<>();
  private final RedisStrings strings = new RedisStrings();
  private final RedisTallies tallies = new RedisTallies();
  private final AtomicLong looks = new AtomicLong();

  /** The commands that increment and read a counter. */
  private record Counter(String raise, String read) {}

  @Override
  public String name() {
    return Workloads.REDIS;
  }

  @Override
  public int clientsAlone() {
    return 16;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    StringBuilder opening = new StringBuilder("MSET");
    for (int account = 0; account < ACCOUNTS; account++) {
      opening.append(" {account}:").append(account).append(' ').append(BALANCE);
    }
    try (RedisSession session = endpoints.redisSession(name(), 98)) {
      FinalReads.require("MSET", () -> session.ask(0, opening.toString()).equals("OK"));
      strings.prepare(session, 98);
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    RedisClient client = new RedisClient(endpoints.redisSession(name(), number), number);
    clients.add(client);
    return client;
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (RedisClient last = new RedisClient(endpoints.redisSession(name(), 99), 99)) {
      for (int node = 0; node < endpoints.redis().size(); node++) {
        int asked = node;
        FinalReads.require("all accounts", () -> last.look(asked));
        for (Counter counter : COUNTERS) {
          FinalReads.require(counter.read(), () -> last.read(asked, counter));
        }
        tallies.readAll(last.session, asked);
        for (String key : RedisStrings.REGISTERS) {
          FinalReads.require(key, () -> strings.get(last.session, last.number, asked, key));
        }
        for (RedisClient client : clients) {
          FinalReads.require("transfers of " + client.number, () -> last.judge(asked, client));
        }
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "redis: transfers are atomic, none from a stale balance";
    long done = clients.stream().mapToLong(client -> client.done.get()).sum();
    long lost = clients.stream().mapToLong(client -> client.lost.get()).sum();
    String figures = done + " transfers, " + lost + " aborted by conflicts, " + looks + " reads";
    return List.of(
        faults.isEmpty()
            ? CheckResult.passed(name, figures)
            : CheckResult.failed(name, faults.toString()),
        CounterCheck.check("redis: every increment once", List.copyOf(counts)),
        tallies.check(),
        strings.checkRegisters(),
        strings.checkPipelines());
  }

  @Override
  public void keep(Path directory) throws IOException {
    strings.keep(directory);
    Files.write(directory.resolve("redis.txt"), faults);
    Files.write(
        directory.resolve("redis-counters.jsonl"),
        counts.stream().map(Observation::toJson).toList());
  }

  private final class RedisClient implements Client {
    private final RedisSession session;
    private final int number;

    /** Transfers that committed, that have an unknown outcome, and that a conflict aborted. */
    private final AtomicLong done = new AtomicLong();

    private final AtomicLong unknown = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();

    RedisClient(RedisSession session, int number) {
      this.session = session;
      this.number = number;
    }

    @Override
    public boolean step() {
      int node = session.anyNode();
      if (number >= MIXED_CLIENTS) {
        return IntStream.range(0, BURST).allMatch(i -> tallies.step(session, number, node));
      }
      Counter counter = COUNTERS.get(session.random().nextInt(COUNTERS.size()));
      int choice = session.random().nextInt(20);
      if (choice >= 16) {
        return tallies.step(session, number, node);
      }
      if (choice >= 10) {
        return strings.step(session, number, node);
      }
      if (choice < 4) {
        return transfer(node);
      }
      if (choice < 7) {
        return raise(node, counter);
      }
      return choice < 8 ? look(node) : read(node, counter);
    }

    @Override
    public void close() {
      session.close();
    }

    private String transfers() {
      return "{account}:" + (char) ('a' + number);
    }

    private boolean raise(int node, Counter counter) {
      long start = session.now();
      Object reply = session.ask(node, counter.raise());
      if (reply instanceof RedisConnection.Refusal refusal) {
        if (refusal.isUnknown()) {
          counts.add(Observation.unknown(counter.read(), start));
        }
        return false;
      }
      // A score is a bulk string.
      long value = Long.parseLong(reply.toString());
      counts.add(Observation.of(counter.read(), true, start, session.now(), value));
      return true;
    }

    boolean read(int node, Counter counter) {
      long start = session.now();
      Object reply = session.ask(node, counter.read());
      if (reply instanceof RedisConnection.Refusal) {
        return false;
      }
      long value = reply instanceof String text ? Long.parseLong(text) : 0;
      counts.add(Observation.of(counter.read(), false, start, session.now(), value));
      return true;
    }

    private boolean transfer(int node) {
      int from = session.random().nextInt(ACCOUNTS);
      String payer = "{account}:" + from;
      String payee = "{account}:" + (from + 1 + session.random().nextInt(ACCOUNTS - 1)) % ACCOUNTS;
      List<Object> before =
          session.watch(node, payer + " " + payee, List.of("GET " + payer, "GET " + payee));
      if (before.isEmpty()) {
        return false;
      }
      long has = Long.parseLong((String) before.get(0));
      long gets = Long.parseLong((String) before.get(1));
      long amount = Math.min(has, 1 + session.random().nextInt(40));
      return note(
          session.transaction(
              node,
              List.of(
                  "SET " + payer + " " + (has - amount),
                  "SET " + payee + " " + (gets + amount),
                  "INCR " + transfers())));
    }

    private boolean note(Object reply) {
      if (reply instanceof RedisConnection.Refusal refusal) {
        unknown.addAndGet(refusal.isUnknown() ? 1 : 0);
        return false;
      }
      boolean gaveWay = ((List<?>) reply).isEmpty();
      (gaveWay ? lost : done).incrementAndGet();
      return true;
    }

    /** Reads all accounts at one moment. */
    boolean look(int node) {
      List<String> calls = new ArrayList<>();
      for (int account = 0; account < ACCOUNTS; account++) {
        calls.add("GET {account}:" + account);
      }
      if (!(session.transaction(node, calls) instanceof List<?> balances)) {
        return false;
      }
      looks.incrementAndGet();
      long sum = balances.stream().mapToLong(one -> Long.parseLong((String) one)).sum();
      if (sum != ACCOUNTS * BALANCE) {
        faults.add("a sum of " + sum + " instead of " + ACCOUNTS * BALANCE + ": " + balances);
      }
      return true;
    }

    /**
     * Checks the count of {@code client}'s transfers; one of unknown outcome counts at most once.
     */
    boolean judge(int node, RedisClient client) {
      Object reply = session.ask(node, "GET " + client.transfers());
      if (reply instanceof RedisConnection.Refusal) {
        return false;
      }
      long counted = reply instanceof String text ? Long.parseLong(text) : 0;
      long known = client.done.get();
      if (counted < known || counted > known + client.unknown.get()) {
        faults.add(
            "client %d: %d transfers, of which it knows %d, and %d may have been done"
                .formatted(client.number, counted, known, client.unknown.get()));
      }
      return true;
    }
  }
}
