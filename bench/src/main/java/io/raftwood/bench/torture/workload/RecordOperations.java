package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.history.Action;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

/** Executes operations on versioned records, and records them in a history. Not thread-safe. */
final class RecordOperations {
  /** After this many attempts a write's outcome is recorded as unknown. */
  static final int TRIES = 8;

  private final HistoryRecorder recorder;
  private final int client;

  RecordOperations(HistoryRecorder recorder, int client) {
    this.recorder = recorder;
    this.client = client;
  }

  /**
   * Executes one operation.
   *
   * @param value what a read that found the record has read
   */
  KvResponse call(String key, Action action, Supplier<KvResponse> request, Optional<String> value) {
    HistoryRecorder.Invocation call = recorder.invoke(client, key, action);
    KvResponse response = request.get();
    call.complete(outcome(action, response, value));
    return response;
  }

  /** Retries a write until its outcome is known, at most {@link #TRIES} times. */
  KvResponse untilKnown(String key, Action action, Supplier<KvResponse> request) {
    HistoryRecorder.Invocation call = recorder.invoke(client, key, action);
    boolean maybeDone = false;
    KvResponse response = request.get();
    for (int i = 1; i < TRIES && !told(response); i++) {
      maybeDone |= response.meaning() == KvResponse.Meaning.UNKNOWN;
      Pace.afterFailure();
      response = request.get();
    }
    OperationOutcome outcome = outcome(action, response, Optional.empty());
    // The last try certainly failed, but an earlier one may have happened.
    boolean open = maybeDone && outcome instanceof OperationOutcome.Failed;
    call.complete(open ? new OperationOutcome.Unknown() : outcome);
    return response;
  }

  /** Whether the response is definite. */
  static boolean told(KvResponse response) {
    return response.meaning() != KvResponse.Meaning.UNKNOWN
        && response.meaning() != KvResponse.Meaning.FAILED;
  }

  /** What {@code response} means in a history. */
  static OperationOutcome outcome(Action action, KvResponse response, Optional<String> value) {
    // A stale response promises nothing, so it is no evidence either.
    if (response.stale()) {
      return new OperationOutcome.Failed();
    }
    return switch (response.meaning()) {
      case OK -> done(action, response, value);
      case ABSENT -> new OperationOutcome.Absent();
      case CONFLICT -> new OperationOutcome.VersionMismatch(response.version());
      case UNKNOWN -> new OperationOutcome.Unknown();
      case FAILED -> new OperationOutcome.Failed();
    };
  }

  private static OperationOutcome done(Action action, KvResponse response, Optional<String> value) {
    return action.readOnly()
        ? OperationOutcome.read(response.version(), value.orElseGet(() -> text(response)))
        : OperationOutcome.written(response.version());
  }

  private static String text(KvResponse response) {
    return new String(response.value(), StandardCharsets.ISO_8859_1);
  }
}
