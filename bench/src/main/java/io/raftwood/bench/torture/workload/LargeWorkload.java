package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.CheckResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The large-value workload: eight clients write values of up to the limit of 32 MiB, each to its
 * own key. Every value read must be intact and current.
 */
public final class LargeWorkload implements Workload {
  private static final int CLIENTS = 8;
  private static final int BYTES_MAX = 32 << 20;
  private static final int SMALLEST_POWER = 4;
  private static final int LARGEST_POWER = 24;

  /** Each byte is written to at least two logs and tablets, and disk space is limited. */
  private static final long TOTAL_MAX = 3L << 30;

  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private final AtomicLong total = new AtomicLong();
  private final AtomicInteger done = new AtomicInteger();
  private final AtomicInteger refused = new AtomicInteger();
  private final Queue<String> unknown = new ConcurrentLinkedQueue<>();
  private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
  private final Queue<Writer> writers = new ConcurrentLinkedQueue<>();

  @Override
  public String name() {
    return Workloads.LARGE;
  }

  @Override
  public int clientsAlone() {
    return CLIENTS;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    Writer writer = new Writer(session(endpoints, number), number);
    writers.add(writer);
    return writer;
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (WorkloadClient session = session(endpoints, 99)) {
      for (Writer writer : writers) {
        for (int node = 0; node < session.size(); node++) {
          int asked = node;
          FinalReads.require("get " + writer.key(), () -> writer.read(session, asked));
        }
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "large: values complete and current";
    String puts = done + " written, " + refused + " refused, " + unknown.size() + " unknown";
    if (!wrong.isEmpty()) {
      return List.of(CheckResult.failed(name, puts + "; " + wrong));
    }
    return List.of(
        done.get() == 0 ? CheckResult.unknown(name, puts) : CheckResult.passed(name, puts));
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("large-unknown.txt"), unknown);
    Files.write(directory.resolve("large-wrong.txt"), wrong);
  }

  private WorkloadClient session(Endpoints endpoints, int number) {
    Endpoints patient =
        new Endpoints(endpoints.nodes(), TIMEOUT, endpoints.timeline(), endpoints.seed());
    return patient.session(name(), number);
  }

  /** One client. Its key holds what was acknowledged last, or something that was tried since. */
  private final class Writer implements Client {
    private final WorkloadClient session;
    private final int number;
    private int written;
    private int acknowledged;

    Writer(WorkloadClient session, int number) {
      this.session = session;
      this.number = number;
    }

    String key() {
      return "large-value-" + number;
    }

    @Override
    public boolean step() {
      if (written > 0 && session.random().nextInt(3) == 0) {
        return read(session, session.anyNode());
      }
      int next = written + 1;
      String value = value(next, size());
      written = next;
      String target = "/put?key=" + key();
      KvResponse response = session.write(session.anyNode(), target, value, Optional.empty());
      if (response.meaning() == KvResponse.Meaning.OK) {
        acknowledged = next;
        done.incrementAndGet();
      } else if (response.meaning() == KvResponse.Meaning.FAILED) {
        refused.incrementAndGet();
      } else {
        unknown.add(key() + " " + next + ": " + response.detail());
      }
      return response.meaning() == KvResponse.Meaning.OK;
    }

    /** All clients begin with the largest value at once. */
    private int size() {
      boolean largest = written == 0 || session.random().nextInt(3) == 0;
      int power = SMALLEST_POWER + session.random().nextInt(LARGEST_POWER - SMALLEST_POWER + 1);
      int size = largest ? BYTES_MAX : (1 << power) + session.random().nextInt(1 << power);
      return total.addAndGet(size) > TOTAL_MAX ? 1 << SMALLEST_POWER : size;
    }

    /** Reads the value; false if the response is not definite. */
    boolean read(WorkloadClient reader, int node) {
      KvResponse response = reader.read(node, "/get?consistency=linearizable&key=" + key());
      if (response.meaning() == KvResponse.Meaning.ABSENT) {
        if (acknowledged > 0) {
          wrong.add(key() + " is missing on n" + (node + 1));
        }
        return true;
      }
      if (response.meaning() != KvResponse.Meaning.OK) {
        return false;
      }
      String value = new String(response.value(), StandardCharsets.ISO_8859_1);
      int found = Integer.parseInt(value.substring(0, value.indexOf(' ')));
      if (found < acknowledged || found > written || !value.equals(value(found, value.length()))) {
        wrong.add(key() + " has " + found + " on n" + (node + 1) + ", not " + acknowledged);
      }
      return true;
    }

    /** A deterministic value that identifies its write. */
    private String value(int which, int size) {
      String head = which + " of " + size + " ";
      return head + Character.toString('a' + which % 26).repeat(size - head.length());
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
