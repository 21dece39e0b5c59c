package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.CounterCheck;
import io.raftwood.bench.torture.check.Findings;
import io.raftwood.bench.torture.check.Observation;
import io.raftwood.bench.torture.timeline.Waits;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The workload of pins. In databases that stay pinned, clients send requests that need the whole
 * database in one group. One more client stores keys in the database whose pin the faults change.
 */
public final class PinsWorkload implements Workload {
  /** The clients of {@link CensusWorkload} have the lowest databases. */
  private static final int FIRST_DATABASE = 10;

  /** A database is pinned to each of these slots, so most cuts have some on either side. */
  private static final List<Integer> SLOTS = List.of(100, 400, 600, 900);

  private static final int JOBS_KEPT = 20;

  /** Replaces the oldest job by a new one, with undeclared keys of any slots. */
  private static final String ADD_JOB =
      "EVAL \"local n = redis.call('incr', 'last') redis.call('set', n .. ':job', n)"
          + " redis.call('del', (n - ARGV[1]) .. ':job') return n\" 0 "
          + JOBS_KEPT;

  private static final Duration HOLD = Duration.ofMillis(700);
  private static final int EMPTY_MILLIS_MAX = 1500;

  private final Pinning pins;
  private final int changingDatabase;
  private final Queue<Observation> jobs = new ConcurrentLinkedQueue<>();
  private final Findings whole = new Findings("pins: a pinned database is whole", "observations");
  private final Findings kept = new Findings("pins: a change hides no key", "keys");

  /** Pins an empty database, and waits until all nodes know it. */
  public interface Pinning {
    void establish(int database, int slot) throws IOException;
  }

  /** The faults change the pin of {@code changingDatabase}. */
  public PinsWorkload(Pinning pins, int changingDatabase) {
    this.pins = pins;
    this.changingDatabase = changingDatabase;
  }

  @Override
  public String name() {
    return Workloads.PINS;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    for (int slot : SLOTS) {
      pins.establish(FIRST_DATABASE + SLOTS.indexOf(slot), slot);
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    RedisSession session = endpoints.redisSession(name(), number);
    return number == 0 ? new Visitor(session) : new Producer(session);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (Producer last = new Producer(endpoints.redisSession(name(), 99))) {
      for (int turn = 0; turn < endpoints.redis().size() * SLOTS.size(); turn++) {
        int node = turn / SLOTS.size();
        int database = FIRST_DATABASE + turn % SLOTS.size();
        FinalReads.require("database " + database, () -> last.list(node, database));
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    return List.of(
        CounterCheck.check("pins: every job once", List.copyOf(jobs)),
        whole.result(),
        kept.result());
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("pins.jsonl"), jobs.stream().map(Observation::toJson).toList());
    Files.write(directory.resolve("pins-whole.txt"), whole.violations());
    Files.write(directory.resolve("pins-hidden.txt"), kept.violations());
  }

  /** Empty if the connection to {@code node} is in {@code database} now. */
  private static Optional<Object> select(RedisSession session, int node, int database) {
    return Optional.of(session.ask(node, "SELECT " + database)).filter(Refusal.class::isInstance);
  }

  private final class Producer implements Client {
    private final RedisSession session;

    Producer(RedisSession session) {
      this.session = session;
    }

    @Override
    public boolean step() {
      int node = session.anyNode();
      int database = FIRST_DATABASE + session.random().nextInt(SLOTS.size());
      return session.random().nextInt(3) == 0 ? list(node, database) : add(node, database);
    }

    private boolean add(int node, int database) {
      if (select(session, node, database).isPresent()) {
        return false;
      }
      long start = session.now();
      Object reply = checked(session.ask(node, ADD_JOB));
      if (reply instanceof Long job) {
        jobs.add(Observation.of("database " + database, true, start, session.now(), job));
      } else if (((Refusal) reply).isUnknown()) {
        jobs.add(Observation.unknown("database " + database, start));
      }
      return reply instanceof Long;
    }

    boolean list(int node, int database) {
      long start = session.now();
      Object reply =
          select(session, node, database)
              .orElseGet(() -> session.transaction(node, List.of("GET last", "KEYS *:job")));
      if (!(checked(reply) instanceof List<?> both)) {
        return false;
      }
      long last = both.get(0) instanceof String number ? Long.parseLong(number) : 0;
      jobs.add(Observation.of("database " + database, false, start, session.now(), last));
      whole.expect(
          both.get(1) instanceof List<?> names && names.size() == Math.min(last, JOBS_KEPT),
          "database " + database + " has " + both);
      return true;
    }

    private Object checked(Object reply) {
      if (reply instanceof Refusal refusal && refusal.text().contains("CROSSSLOT")) {
        whole.add(Optional.of(refusal.text()));
      }
      return reply;
    }

    @Override
    public void close() {
      session.close();
    }
  }

  /**
   * Stores a key, reads it a while later, and empties the database again. So some changes of the
   * pin must be refused, some succeed, and some meet a write between their steps.
   */
  private final class Visitor implements Client {
    private final RedisSession session;
    private int visits;
    private Optional<String> stored = Optional.empty();

    Visitor(RedisSession session) {
      this.session = session;
    }

    @Override
    public boolean step() {
      if (stored.isPresent()) {
        return verify(stored.get());
      }
      // Names are never reused, so a DEL that takes effect late does no harm, unlike a flush.
      if (!(ask("KEYS *") instanceof List<?> left)) {
        return false;
      }
      left.forEach(key -> ask("DEL " + key));
      Waits.pause(Duration.ofMillis(session.random().nextInt(EMPTY_MILLIS_MAX)));
      String key = session.random().nextInt(1_000_000) + ":visit:" + visits++;
      if (ask("SET " + key + " here").equals("OK")) {
        stored = Optional.of(key);
        Waits.pause(HOLD);
      }
      return stored.isPresent();
    }

    private boolean verify(String key) {
      Object value = ask("GET " + key);
      if (value instanceof Refusal) {
        return false;
      }
      kept.expect(value.equals("here"), key + " was acknowledged, and is missing");
      stored = Optional.empty();
      return true;
    }

    private Object ask(String request) {
      int node = session.anyNode();
      return select(session, node, changingDatabase).orElseGet(() -> session.ask(node, request));
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
