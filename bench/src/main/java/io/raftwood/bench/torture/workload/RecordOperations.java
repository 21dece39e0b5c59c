package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.history.Action;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

/** Carries out operations on versioned records and records them. Not thread-safe. */
final class RecordOperations {
  /** After so many the outcome of a write is left open. */
  static final int TRIES = 8;

  private final HistoryRecorder recorder;
  private final int client;

  RecordOperations(HistoryRecorder recorder, int client) {
    this.recorder = recorder;
    this.client = client;
  }

  /**
   * Carries out one operation.
   *
   * @param value what a read that found the record has read
   */
  KvResponse call(String key, Action action, Supplier<KvResponse> request, Optional<String> value) {
    HistoryRecorder.Invocation call = recorder.invoke(client, key, action);
    KvResponse answer = request.get();
    call.complete(outcome(action, answer, value));
    return answer;
  }

  /** Carries out a write as often as it takes to know what happened, or until that seems vain. */
  KvResponse untilKnown(String key, Action action, Supplier<KvResponse> request) {
    HistoryRecorder.Invocation call = recorder.invoke(client, key, action);
    boolean maybeDone = false;
    KvResponse answer = request.get();
    for (int i = 1; i < TRIES && !told(answer); i++) {
      maybeDone |= answer.meaning() == KvResponse.Meaning.UNKNOWN;
      Pace.afterFailure();
      answer = request.get();
    }
    OperationOutcome outcome = outcome(action, answer, Optional.empty());
    // The last try certainly failed, but an earlier one may have happened.
    boolean open = maybeDone && outcome instanceof OperationOutcome.Failed;
    call.complete(open ? new OperationOutcome.Unknown() : outcome);
    return answer;
  }

  /** Whether the answer says what happened. */
  static boolean told(KvResponse answer) {
    return answer.meaning() != KvResponse.Meaning.UNKNOWN
        && answer.meaning() != KvResponse.Meaning.FAILED;
  }

  /** What {@code answer} means in a history. */
  static OperationOutcome outcome(Action action, KvResponse answer, Optional<String> value) {
    // A stale answer promises nothing, so it is no evidence either.
    if (answer.stale()) {
      return new OperationOutcome.Failed();
    }
    return switch (answer.meaning()) {
      case OK -> done(action, answer, value);
      case ABSENT -> new OperationOutcome.Absent();
      case CONFLICT -> new OperationOutcome.VersionMismatch(answer.version());
      case UNKNOWN -> new OperationOutcome.Unknown();
      case FAILED -> new OperationOutcome.Failed();
    };
  }

  private static OperationOutcome done(Action action, KvResponse answer, Optional<String> value) {
    return action.readOnly()
        ? OperationOutcome.read(answer.version(), value.orElseGet(() -> text(answer)))
        : OperationOutcome.written(answer.version());
  }

  private static String text(KvResponse answer) {
    return new String(answer.value(), StandardCharsets.ISO_8859_1);
  }
}
