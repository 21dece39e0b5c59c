package io.raftwood.it;

import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.client.RequestDetails;
import io.raftwood.bench.history.Action;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** One client of the register workload: random operations through random nodes, recorded. */
final class RegisterClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final long PACE_NANOS = 2_000_000;
  private static final long PACE_AFTER_FAILURE_NANOS = 20_000_000;

  private final int number;
  private final Registers registers;
  private final Random random;
  private final List<HustdbClient> nodes = new ArrayList<>();
  private final Map<String, Long> seen = new HashMap<>();
  private int written;

  /**
   * Records that are read in one way, and what all clients saw of them.
   *
   * @param name in keys and reports
   * @param reads options of each read
   * @param history of all calls
   */
  record Registers(String name, RequestDetails reads, HistoryRecorder history) {
    /** Nothing has been done to them yet. */
    Registers(String name, RequestDetails reads) {
      this(name, reads, new HistoryRecorder());
    }

    String key(int i) {
      return "register-" + name + "-" + i;
    }
  }

  /** Client {@code number} of {@code registers}. */
  RegisterClient(int number, Cluster cluster, Registers registers, long seed) {
    this.number = number;
    this.registers = registers;
    this.random = new Random(seed * 1000 + number);
    for (int i = 0; i < cluster.size(); i++) {
      nodes.add(cluster.client(i, TIMEOUT));
    }
  }

  /** Works on {@code keys} records until told to stop. */
  void run(int keys, BooleanSupplier stopped) {
    while (!stopped.getAsBoolean()) {
      String key = registers.key(random.nextInt(keys));
      boolean definite = call(nodes.get(random.nextInt(nodes.size())), key, nextAction(key));
      Await.pause(definite ? PACE_NANOS : PACE_AFTER_FAILURE_NANOS);
    }
  }

  /** Reads every record through every node. */
  void readAll(int keys) {
    for (HustdbClient node : nodes) {
      for (int i = 0; i < keys; i++) {
        call(node, registers.key(i), new Action.Get());
      }
    }
  }

  @Override
  public void close() {
    nodes.forEach(HustdbClient::close);
  }

  private Action nextAction(String key) {
    int choice = random.nextInt(100);
    long version = seen.getOrDefault(key, 1L);
    if (choice < 45) {
      return new Action.Get();
    }
    if (choice < 70) {
      return new Action.Put(nextValue(), 0);
    }
    if (choice < 90) {
      return new Action.Put(nextValue(), version);
    }
    return new Action.Delete(choice < 95 ? 0 : version);
  }

  private String nextValue() {
    written++;
    return "c" + number + "-" + written;
  }

  private boolean call(HustdbClient node, String key, Action action) {
    HistoryRecorder.Invocation call = registers.history().invoke(number, key, action);
    KvResponse response = send(node, key.getBytes(StandardCharsets.US_ASCII), action);
    OperationOutcome outcome = outcome(action, response);
    call.complete(outcome);
    if (response.meaning() == KvResponse.Meaning.OK
        || response.meaning() == KvResponse.Meaning.CONFLICT) {
      seen.put(key, Math.max(1, response.version()));
    }
    return outcome.definite();
  }

  private KvResponse send(HustdbClient node, byte[] key, Action action) {
    if (action instanceof Action.Put put) {
      byte[] value = put.value().getBytes(StandardCharsets.US_ASCII);
      return node.put(key, value, RequestDetails.NONE.withExpectedVersion(put.expectedVersion()));
    }
    if (action instanceof Action.Delete delete) {
      return node.del(key, RequestDetails.NONE.withExpectedVersion(delete.expectedVersion()));
    }
    return node.get(key, registers.reads());
  }

  private static OperationOutcome outcome(Action action, KvResponse response) {
    // A stale answer promises nothing, so it is no evidence either.
    if (response.stale()) {
      return new OperationOutcome.Failed();
    }
    return switch (response.meaning()) {
      case OK -> done(action, response);
      case ABSENT -> new OperationOutcome.Absent();
      case CONFLICT -> new OperationOutcome.VersionMismatch(response.version());
      case UNKNOWN -> new OperationOutcome.Unknown();
      case FAILED -> new OperationOutcome.Failed();
    };
  }

  private static OperationOutcome done(Action action, KvResponse response) {
    return action.readOnly()
        ? OperationOutcome.read(
            response.version(), new String(response.value(), StandardCharsets.ISO_8859_1))
        : OperationOutcome.written(response.version());
  }
}
