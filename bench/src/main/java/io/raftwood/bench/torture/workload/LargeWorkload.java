package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.history.Action;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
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
import java.util.zip.CRC32C;

/**
 * The large-value workload: eight clients write values of up to the limit of 32 MiB, each to its
 * own key. Every value read must be intact, and the history linearizable.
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
  private final HistoryRecorder recorder = new HistoryRecorder();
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
    CheckResult history = Linearizability.check(name, recorder);
    if (!history.green()) {
      return List.of(history);
    }
    return List.of(
        done.get() == 0 ? CheckResult.unknown(name, puts) : CheckResult.passed(name, puts));
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("large-unknown.txt"), unknown);
    recorder.writeTo(directory.resolve("large.jsonl"));
  }

  private WorkloadClient session(Endpoints endpoints, int number) {
    Endpoints patient =
        new Endpoints(endpoints.nodes(), TIMEOUT, endpoints.timeline(), endpoints.seed());
    return patient.session(name(), number);
  }

  /** What the history has in place of a value. */
  private static String fingerprint(byte[] value) {
    CRC32C checksum = new CRC32C();
    checksum.update(value);
    String head =
        new String(
            value, 0, Math.min(value.length, 1 << SMALLEST_POWER), StandardCharsets.ISO_8859_1);
    return "%s: %d bytes, CRC %08x".formatted(head, value.length, checksum.getValue());
  }

  private final class Writer implements Client {
    private final WorkloadClient session;
    private final int number;
    private final RecordOperations calls;
    private int written;

    Writer(WorkloadClient session, int number) {
      this.session = session;
      this.number = number;
      this.calls = new RecordOperations(recorder, number);
    }

    String key() {
      return "large-value-" + number;
    }

    @Override
    public boolean step() {
      if (written > 0 && session.random().nextInt(3) == 0) {
        return read(session, session.anyNode());
      }
      written++;
      String value = value(written, size());
      KvResponse response =
          calls.call(
              key(),
              new Action.Put(fingerprint(value.getBytes(StandardCharsets.ISO_8859_1)), 0),
              () -> session.write(session.anyNode(), "/put?key=" + key(), value, Optional.empty()),
              Optional.empty());
      if (response.meaning() == KvResponse.Meaning.OK) {
        done.incrementAndGet();
      } else if (response.meaning() == KvResponse.Meaning.FAILED) {
        refused.incrementAndGet();
      } else {
        unknown.add(key() + " " + written + ": " + response.detail());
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
      HistoryRecorder.Invocation call = recorder.invoke(number, key(), new Action.Get());
      KvResponse response = reader.read(node, "/get?consistency=linearizable&key=" + key());
      OperationOutcome outcome =
          switch (response.meaning()) {
            case OK -> OperationOutcome.read(response.version(), fingerprint(response.value()));
            case ABSENT -> new OperationOutcome.Absent();
            default -> new OperationOutcome.Failed();
          };
      call.complete(outcome);
      return outcome.definite();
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
