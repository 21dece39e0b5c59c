package io.raftwood.bench.torture.workload;

import io.raftwood.bench.history.Action;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.CounterCheck;
import io.raftwood.bench.torture.check.Observation;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Lua workload: locks, a rate limiter, and transfers between accounts that the script itself
 * picks at random. They are loaded once and then called by SHA-1, so they have to survive every
 * fault. Half of the calls go to the same code in a library, which is replaced all the time.
 */
public final class ScriptsWorkload implements Workload {
  private static final List<String> LOCKS = List.of("script-lock:0", "script-lock:1");
  private static final String ACCOUNTS = "script-accounts";
  private static final long TOTAL = 500;
  private static final long PERMITS = 50;

  private final Map<Script, String> shas = new ConcurrentHashMap<>();
  private final HistoryRecorder locks = new HistoryRecorder();
  private final Queue<Observation> permits = new ConcurrentLinkedQueue<>();
  private final Queue<String> faults = new ConcurrentLinkedQueue<>();
  private final AtomicLong lastToken = new AtomicLong();
  private final AtomicLong window = new AtomicLong();
  private final AtomicLong sums = new AtomicLong();
  private final ReplacedLibrary library =
      new ReplacedLibrary(
          Stream.of(Script.values())
              .map(one -> ReplacedLibrary.function(one.name(), one.isReadOnly(), one.text))
              .collect(Collectors.joining()),
          faults::add);

  private enum Script {
    ACQUIRE(
        "if redis.call('exists', KEYS[1]) == 1 then return 0 end"
            + " redis.call('set', KEYS[1], ARGV[1]) return 1"),
    RELEASE(
        "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end"
            + " return 0"),
    READ("return redis.call('get', KEYS[1])"),
    /** Returns the permit's number, or 0 when the window has none left. */
    LIMIT(
        "local used = tonumber(redis.call('get', KEYS[1]) or 0)"
            + " if used >= tonumber(ARGV[1]) then return 0 end"
            + " redis.call('set', KEYS[1], used + 1) return used + 1"),
    /**
     * Returns the number of transfers so far. The replicas have to agree on time and random
     * numbers.
     */
    TRANSFER(
        "local from, to = math.random(5), math.random(5)"
            + " local has = tonumber(redis.call('hget', KEYS[1], from) or 100)"
            + " local amount = math.min(has, math.random(40))"
            + " redis.call('hset', KEYS[1], from, has - amount, 'at', redis.call('time')[2])"
            + " redis.call('hset', KEYS[1], to, (redis.call('hget', KEYS[1], to) or 100) + amount)"
            + " return redis.call('hincrby', KEYS[1], 'transfers', 1)"),
    /** Returns the sum of all accounts and the number of transfers. */
    SUM(
        "local sum = 0 for i = 1, 5 do sum = sum + (redis.call('hget', KEYS[1], i) or 100) end"
            + " return {sum, tonumber(redis.call('hget', KEYS[1], 'transfers') or 0)}");

    private final String text;

    Script(String text) {
      this.text = text;
    }

    boolean isReadOnly() {
      return this == READ || this == SUM;
    }
  }

  @Override
  public String name() {
    return Workloads.SCRIPTS;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 98)) {
      FinalReads.require("FUNCTION LOAD", () -> library.replace(session, 0));
      for (Script script : Script.values()) {
        FinalReads.require(
            "SCRIPT LOAD",
            () -> {
              if (session.ask(0, "SCRIPT LOAD \"" + script.text + "\"") instanceof String sha) {
                shas.put(script, sha);
              }
              return shas.containsKey(script);
            });
      }
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new ScriptClient(endpoints.redisSession(name(), number), number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (ScriptClient last = new ScriptClient(endpoints.redisSession(name(), 99), 99)) {
      for (int node = 0; node < endpoints.redis().size(); node++) {
        int asked = node;
        FinalReads.require(
            "the same library in all groups", () -> library.isSameEverywhere(last.session, asked));
        FinalReads.require("the sum", () -> last.sum(asked));
        FinalReads.require("a permit", () -> last.takePermit(asked));
        for (String lock : LOCKS) {
          FinalReads.require(lock, () -> !(last.holder(asked, lock) instanceof Refusal));
        }
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "scripts: stay loaded, and keep the sum and the limit";
    return List.of(
        Linearizability.check("scripts: locks linearizable", locks),
        CounterCheck.check("scripts: every permit and transfer once", List.copyOf(permits)),
        faults.isEmpty()
            ? CheckResult.passed(
                name, sums + " sums, " + window + " windows used up, " + library.summary())
            : CheckResult.failed(name, faults.size() + " faults, first " + faults.element()));
  }

  @Override
  public void keep(Path directory) throws IOException {
    locks.writeTo(directory.resolve("scripts-locks.jsonl"));
    Files.write(directory.resolve("scripts.txt"), faults);
    Files.write(
        directory.resolve("scripts-counters.jsonl"),
        permits.stream().map(Observation::toJson).toList());
  }

  private final class ScriptClient implements Client {
    private final RedisSession session;
    private final int number;

    ScriptClient(RedisSession session, int number) {
      this.session = session;
      this.number = number;
    }

    @Override
    public boolean step() {
      int node = session.anyNode();
      String lock = LOCKS.get(session.random().nextInt(LOCKS.size()));
      int extra = session.random().nextInt(32);
      if (extra == 0) {
        library.replace(session, node);
      } else if (extra < 8) {
        library.read(session, node);
      }
      return switch (session.random().nextInt(5)) {
        case 0 -> acquire(node, lock);
        case 1 -> release(node, lock);
        case 2 -> takePermit(node);
        case 3 -> transfer(node);
        default -> sum(node);
      };
    }

    @Override
    public void close() {
      session.close();
    }

    private Object run(int node, Script script, String keyAndArguments) {
      String mode = script.isReadOnly() ? "_RO " : " ";
      String call =
          session.random().nextBoolean()
              ? "EVALSHA" + mode + shas.get(script)
              : "FCALL" + mode + script;
      Object reply = session.ask(node, call + " 1 " + keyAndArguments);
      if (reply instanceof Refusal refusal
          && (refusal.text().startsWith("NOSCRIPT")
              || ReplacedLibrary.isLost(refusal)
              || refusal.text().matches(".*user_(script|function).*"))) {
        faults.add(script + ": " + refusal.text());
      }
      return reply;
    }

    private boolean acquire(int node, String lock) {
      String token = Long.toString(lastToken.incrementAndGet());
      HistoryRecorder.Invocation call = locks.invoke(number, lock, new Action.Insert(token));
      Object reply = run(node, Script.ACQUIRE, lock + " " + token);
      call.complete(ObjectOperations.count(reply, new OperationOutcome.Kept()));
      return !(reply instanceof Refusal);
    }

    /** Releases a lock for its holder, which may never have learned that it holds it. */
    private boolean release(int node, String lock) {
      Object holder = holder(node, lock);
      if (!(holder instanceof String token)) {
        return !(holder instanceof Refusal);
      }
      HistoryRecorder.Invocation call =
          locks.invoke(number, lock, new Action.Remove(Optional.of(token)));
      Object reply = run(node, Script.RELEASE, lock + " " + token);
      call.complete(ObjectOperations.count(reply, new OperationOutcome.Failed()));
      return !(reply instanceof Refusal);
    }

    Object holder(int node, String lock) {
      HistoryRecorder.Invocation call = locks.invoke(number, lock, new Action.Get());
      Object reply = run(node, Script.READ, lock);
      if (reply instanceof String token) {
        call.complete(OperationOutcome.read(1, token));
      } else {
        call.complete(
            reply instanceof Refusal
                ? new OperationOutcome.Failed()
                : new OperationOutcome.Absent());
      }
      return reply;
    }

    boolean takePermit(int node) {
      long current = window.get();
      String key = "script-window:" + current;
      long start = session.now();
      Object reply = run(node, Script.LIMIT, key + " " + PERMITS);
      if (reply.equals(0L)) {
        permits.add(Observation.of(key, false, start, session.now(), PERMITS));
        window.compareAndSet(current, current + 1);
        return true;
      }
      if (reply instanceof Long permit && permit > PERMITS) {
        faults.add(key + " gave permit " + permit);
      }
      return noteIncrement(key, start, reply);
    }

    private boolean transfer(int node) {
      long start = session.now();
      return noteIncrement(ACCOUNTS, start, run(node, Script.TRANSFER, ACCOUNTS));
    }

    private boolean noteIncrement(String key, long start, Object reply) {
      if (reply instanceof Long value) {
        permits.add(Observation.of(key, true, start, session.now(), value));
      } else if (((Refusal) reply).isUnknown()) {
        permits.add(Observation.unknown(key, start));
      }
      return reply instanceof Long;
    }

    boolean sum(int node) {
      long start = session.now();
      if (!(run(node, Script.SUM, ACCOUNTS) instanceof List<?> both)) {
        return false;
      }
      sums.incrementAndGet();
      if (!both.get(0).equals(TOTAL)) {
        faults.add("a sum of " + both.get(0) + " instead of " + TOTAL);
      }
      permits.add(Observation.of(ACCOUNTS, false, start, session.now(), (Long) both.get(1)));
      return true;
    }
  }
}
