package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/**
 * The policy of commands on data, which wait out an election. A write is retried with the same
 * idempotency key, so it is applied once. The first attempt to arrive decides the outcome, even a
 * rejection, so all definite responses agree.
 */
record DataFailover(Duration timeout, ApiRefusals refusals) implements FailoverPolicy {
  /** Transient errors, which a retry on this or another node may not get. */
  static final Set<String> PASSING =
      Set.of("no-quorum", "overloaded", "not-ready", Attempts.UNKNOWN);

  private static final String DISK_FULL = "disk-full";
  private static final String DATABASE_FULL = "database-full";

  /** Nodes check these before the idempotency key, so they settle no earlier attempt. */
  private static final Set<String> FULL = Set.of(DISK_FULL, DATABASE_FULL);

  /** It may strike after the commit, and a retry would only repeat it. */
  private static final String DEFECT = "internal-fault";

  @Override
  public boolean repeatsRounds() {
    return true;
  }

  @Override
  public boolean isDefinite(ApiResponse reply, boolean mayBeDone) {
    return !PASSING.contains(reason(reply)) && !(mayBeDone && FULL.contains(reply.error()));
  }

  @Override
  public void requireSuccess(ApiRequest request, ApiResponse reply, boolean named) {
    if (request.writes() && reply.error().equals(DEFECT)) {
      throw UnavailableMessage.unknown(request, "\n  " + reply.endpoint() + ": " + DEFECT);
    }
    if (!reply.ok() && !reply.diverged()) {
      throw switch (reply.error()) {
        case DISK_FULL -> UnavailableMessage.diskFull(request, reply);
        case DATABASE_FULL -> UnavailableMessage.databaseFull(request, reply);
        default -> AuthFailures.refusal(request, reply, named).orElse(refusals.of(request, reply));
      };
    }
  }

  /** A stale read is no answer: it may deny a record that exists. */
  @Override
  public String reason(ApiResponse reply) {
    return reply.stale() ? "no-quorum" : reply.error();
  }

  @Override
  public String reason(String endpoint, IOException failure) {
    return NodeClient.reason(failure);
  }

  @Override
  public CommandFailedException failure(ApiRequest request, Attempts attempts) {
    return attempts.mayBeDone()
        ? UnavailableMessage.unknown(request, attempts.reasons())
        : UnavailableMessage.unavailable(request, attempts.reasons(), attempts.reachable());
  }
}
