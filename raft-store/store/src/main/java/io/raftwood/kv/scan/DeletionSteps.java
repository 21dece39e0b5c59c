package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.ReplicationException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The rules of a request that deletes a range, of records or of a tree, in short commands: how long
 * it goes on, the idempotency keys of its steps, and when it fails. Immutable.
 */
public final class DeletionSteps {
  /** Far below the timeouts of clients, whatever the node's own is. */
  private static final long PAUSE_NANOS = 2_000_000_000;

  private final Deadline deadline;
  private final Deadline pause;

  /** Leaves half of the time to the last step, whose outcome must not be left unknown. */
  public DeletionSteps(Deadline deadline) {
    this.deadline = deadline;
    this.pause =
        Deadline.after(Duration.ofNanos(Math.min(PAUSE_NANOS, deadline.remainingNanos() / 2)));
  }

  /**
   * Whether another step may begin. A retry goes at least as far as the attempt before it, or its
   * count would be short.
   *
   * @param replayed whether the last step had the stored result of an earlier attempt
   */
  public boolean hasTime(boolean replayed) {
    return !(replayed ? deadline : pause).passed();
  }

  /**
   * The options of one step. A retry gets the results of the steps that were taken, and spares what
   * was written since.
   *
   * @param options those of the request; their idempotency key, if any, is a {@link ClientKey}
   * @param step sets it apart from the other steps of its request
   */
  public static RequestOptions keyed(RequestOptions options, Bytes step) {
    return options.withKey(
        ClientKey.of(options.idempotencyKey())
            .map(key ->
                key.ofPart(name -> ClientKey.digest(List.of(name, key.user(), key.request(), step)))
                    .encode()));
  }

  /** {@code steps}, but a refusal is no failure once something is {@code deleted}. */
  public static CompletableFuture<Void> keepingProgress(
      CompletableFuture<Void> steps, LongSupplier deleted) {
    return steps.exceptionallyCompose(failure ->
        deleted.getAsLong() > 0 && isRefusal(failure)
            ? CompletableFuture.completedFuture(null)
            : steps);
  }

  static boolean isRefusal(Throwable failure) {
    return Futures.cause(failure) instanceof ReplicationException known
        && known.certainlyNotApplied();
  }
}
