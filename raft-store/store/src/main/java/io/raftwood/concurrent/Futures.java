package io.raftwood.concurrent;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The failures of {@link CompletableFuture}s, without the exceptions that wrap them. */
public final class Futures {
  private Futures() {}

  /** Unwraps {@code failure} from any {@link CompletionException}; null stays null. */
  public static Throwable cause(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** Why {@code future} has failed; empty if it has not, or not yet. */
  public static Optional<Throwable> failure(CompletableFuture<?> future) {
    return future.isCompletedExceptionally()
        ? Optional.of(cause(future.handle((value, failure) -> failure).join()))
        : Optional.empty();
  }
}
