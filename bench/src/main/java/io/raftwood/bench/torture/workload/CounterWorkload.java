package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.CounterCheck;
import io.raftwood.bench.torture.check.MonotonicCheck;
import io.raftwood.bench.torture.check.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The counter workload: a few hash fields are incremented by {@code hincrby}, some with idempotency
 * keys and retries, and read by {@code hget}. No increment may be lost or applied twice.
 */
public final class CounterWorkload implements Workload {
  private static final int FIELDS = 4;
  private static final int TRIES = 12;

  private final Queue<Observation> values = new ConcurrentLinkedQueue<>();
  private final Queue<Observation> versions = new ConcurrentLinkedQueue<>();
  private final AtomicInteger repetitions = new AtomicInteger();
  private final Queue<String> unlike = new ConcurrentLinkedQueue<>();

  @Override
  public String name() {
    return "counter";
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new CounterClient(endpoints.session(name(), number), number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (CounterClient client = new CounterClient(endpoints.session(name(), 99), 99)) {
      for (int node = 0; node < endpoints.nodes().size(); node++) {
        for (int field = 0; field < FIELDS; field++) {
          int asked = node;
          String name = field(field);
          FinalReads.require(
              "hget " + name, () -> client.read(asked, name, "&consistency=linearizable"));
        }
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "counter: retries get the same response";
    CheckResult alike =
        unlike.isEmpty()
            ? CheckResult.passed(name, repetitions + " after success")
            : CheckResult.failed(name, unlike.toString());
    return List.of(
        CounterCheck.check("counter: every increment once", List.copyOf(values)),
        alike,
        MonotonicCheck.check("counter: versions never go back", List.copyOf(versions)));
  }

  @Override
  public void keep(Path directory) throws IOException {
    List<String> lines = values.stream().map(Observation::toJson).toList();
    Files.write(directory.resolve("counter.jsonl"), lines);
  }

  private static String field(int number) {
    return "f" + number;
  }

  private final class CounterClient implements Client {
    private final WorkloadClient session;
    private final int number;
    private int raises;

    CounterClient(WorkloadClient session, int number) {
      this.session = session;
      this.number = number;
    }

    @Override
    public boolean step() {
      String field = field(session.random().nextInt(FIELDS));
      int choice = session.random().nextInt(100);
      if (choice < 45) {
        return raise(field, Optional.empty());
      }
      if (choice < 75) {
        raises++;
        return raise(field, Optional.of("counter-" + number + "-" + raises));
      }
      String consistency = choice < 87 ? "" : "&consistency=linearizable";
      return read(session.anyNode(), field, consistency);
    }

    @Override
    public void close() {
      session.close();
    }

    private boolean raise(String field, Optional<String> id) {
      long start = session.now();
      boolean maybeDone = false;
      int tries = id.isPresent() ? TRIES : 1;
      for (int i = 0; i < tries; i++) {
        String target = "/hincrby?tb=torture_counter&val=1&key=" + field;
        KvResponse response = session.write(session.anyNode(), target, "", id);
        if (response.meaning() == KvResponse.Meaning.OK) {
          long value = number(response);
          values.add(Observation.of(field, true, start, session.now(), value));
          if (id.isPresent() && session.random().nextInt(4) == 0) {
            repeat(target, id.get(), value);
          }
          return true;
        }
        // A counter always exists and is a number, so only success is a definite response.
        maybeDone |= response.meaning() != KvResponse.Meaning.FAILED;
        Pace.afterFailure();
      }
      if (maybeDone) {
        values.add(Observation.unknown(field, start));
      }
      return false;
    }

    /** Retries like a client that lost the response: the retry must get an equal one. */
    private void repeat(String target, String id, long value) {
      KvResponse again = session.write(session.anyNode(), target, "", Optional.of(id));
      if (again.meaning() == KvResponse.Meaning.OK) {
        repetitions.incrementAndGet();
        if (number(again) != value) {
          unlike.add(id + " was answered " + value + ", then " + number(again));
        }
      }
    }

    boolean read(int node, String field, String consistency) {
      long start = session.now();
      KvResponse response =
          session.read(node, "/hget?tb=torture_counter&key=" + field + consistency);
      boolean absent = response.meaning() == KvResponse.Meaning.ABSENT;
      if (response.stale() || (response.meaning() != KvResponse.Meaning.OK && !absent)) {
        return false;
      }
      long end = session.now();
      values.add(Observation.of(field, false, start, end, absent ? 0 : number(response)));
      versions.add(Observation.of(field, false, start, end, response.version()));
      return true;
    }

    private long number(KvResponse response) {
      String text = response.reply().orElseThrow().text();
      return text.matches("-?[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }
  }
}
