package io.raftwood.server.client;

import io.raftwood.concurrent.Futures;
import io.raftwood.raft.failure.DatabaseFullException;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.KeyReusedException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.RolledBackException;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** The outcome of a request that failed with an exception, in every protocol. */
public record Failure(Outcome outcome, String detail) {
  private static final Logger LOG = LoggerFactory.getLogger(Failure.class);

  /** For a request without an ID; if it is logged, it gets a new one. */
  public static Failure of(Throwable thrown) {
    return of(thrown, Failure::newRequestId);
  }

  /** An unexpected exception is logged under the request's ID, which becomes the detail. */
  public static Failure of(Throwable thrown, Supplier<String> requestId) {
    Throwable cause = Futures.cause(thrown);
    if (cause instanceof RequestRefusedException refusal) {
      return new Failure(refusal.outcome(), refusal.detail());
    }
    if (cause instanceof ReplicationException failure) {
      return new Failure(outcome(failure), String.valueOf(cause.getMessage()));
    }
    String id = requestId.get();
    try (MDC.MDCCloseable ignored = MDC.putCloseable(SlowLog.LOG_KEY, id)) {
      LOG.error("request {} failed", id, cause);
    }
    return new Failure(Outcome.INTERNAL_FAULT, id);
  }

  /** A random request ID. */
  public static String newRequestId() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  private static Outcome outcome(ReplicationException failure) {
    if (failure instanceof OverloadedException) {
      return Outcome.OVERLOADED;
    }
    if (failure instanceof DiskFullException) {
      return Outcome.DISK_FULL;
    }
    if (failure instanceof DatabaseFullException) {
      return Outcome.DATABASE_FULL;
    }
    if (failure instanceof LevelTooLowException) {
      return Outcome.LEVEL_TOO_LOW;
    }
    if (failure instanceof KeyReusedException) {
      return Outcome.IDEMPOTENCY_KEY_REUSED;
    }
    if (failure instanceof RolledBackException) {
      return Outcome.CALL_REFUSED;
    }
    if (failure instanceof OutcomeUnknownException) {
      return Outcome.OUTCOME_UNKNOWN;
    }
    // No leader, or none that could be reached: certainly nothing was done.
    return Outcome.NO_QUORUM;
  }
}
