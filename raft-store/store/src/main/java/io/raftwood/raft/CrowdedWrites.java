package io.raftwood.raft;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Resends a write that did nothing because other commands had used up its log entry's budget. That
 * is not its client's error.
 */
public final class CrowdedWrites {
  private CrowdedWrites() {}

  /**
   * Repeats {@code write} while its result is {@code crowded} and the deadline lasts. A write in a
   * bundle is left to whoever knows the bundle's order.
   */
  public static <T> CompletableFuture<Replicated<T>> resend(
      RequestOptions options, T crowded, Supplier<CompletableFuture<Replicated<T>>> write) {
    CompletableFuture<Replicated<T>> reply = write.get();
    return options.bundle().isPresent()
        ? reply
        : reply.thenCompose(done ->
            crowded.equals(done.value()) && !options.deadline().passed()
                ? resend(options, crowded, write)
                : reply);
  }
}
