package io.raftwood.peer;

import io.raftwood.bytes.Bytes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A request to another node whose duration grows with the data, so that no timeout fits it. */
public final class LongCall {
  /** For the request itself. The transport needs a timeout; the probes notice a dead node. */
  public static final Duration TIMEOUT = Duration.ofDays(7);

  private LongCall() {}

  /**
   * Completes as {@code reply} does, or fails as soon as a probe does.
   *
   * @param probe sends the same node a quick request with a timeout of its own
   * @param interval the pause before each probe
   */
  public static CompletableFuture<Bytes> await(
      CompletableFuture<Bytes> reply, Supplier<CompletableFuture<Bytes>> probe, Duration interval) {
    CompletableFuture<Bytes> result = reply.copy();
    Executor later = CompletableFuture.delayedExecutor(interval.toNanos(), TimeUnit.NANOSECONDS);
    probeLater(result, probe, later);
    return result;
  }

  private static void probeLater(
      CompletableFuture<Bytes> result, Supplier<CompletableFuture<Bytes>> probe, Executor later) {
    var unused =
        CompletableFuture.supplyAsync(() -> result.isDone() ? result : probe.get(), later)
            .thenCompose(sent -> sent)
            .whenComplete((reply, failure) -> {
              if (failure != null) {
                result.completeExceptionally(failure);
              } else if (!result.isDone()) {
                probeLater(result, probe, later);
              }
            });
  }
}
