package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The Redis workload. Transfers watch two accounts, read them and write the new balances: a stale
 * balance or a partial transfer changes the total. A client never retries a command of unknown
 * outcome. Registers and pipelines are in {@link RedisStrings}, counters in {@link RedisCounters}.
 */
public final class RedisWorkload implements Workload {
  private static final int ACCOUNTS = 5;
  private static final long BALANCE = 100;

  private final Queue<RedisClient> clients = new ConcurrentLinkedQueue<>();
  private final RedisCounters counters = new RedisCounters();
  private final Queue<String> faults = new ConcurrentLinkedQueue<>();
  private final RedisStrings strings = new RedisStrings();
  private final AtomicLong looks = new AtomicLong();

  @Override
  public String name() {
    return Workloads.REDIS;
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
        counters.readAll(last.session, asked);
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
        counters.check(),
        strings.checkRegisters(),
        strings.checkPipelines());
  }

  @Override
  public void keep(Path directory) throws IOException {
    strings.keep(directory);
    Files.write(directory.resolve("redis.txt"), faults);
    counters.keep(directory);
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
      int choice = session.random().nextInt(24);
      if (choice >= 16) {
        return counters.raiseOwn(session, number, node);
      }
      if (choice >= 10) {
        return strings.step(session, number, node);
      }
      if (choice < 4) {
        return transfer(node);
      }
      if (choice < 7) {
        return counters.raiseShared(session, node);
      }
      return choice < 8 ? look(node) : counters.readShared(session, node);
    }

    @Override
    public void close() {
      session.close();
    }

    private String transfers() {
      return "{account}:" + (char) ('a' + number);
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
