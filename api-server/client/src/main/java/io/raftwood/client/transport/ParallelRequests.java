package io.raftwood.client.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Concurrent requests to several nodes, so that one that accepts a request and never responds, as a
 * frozen host does, does not delay the others. Not thread-safe.
 *
 * @param <A> a response
 */
public final class ParallelRequests<A> {
  /** The hedging delay: after this long without a response, another node is tried as well. */
  public static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Daemon threads without a bound: one that hangs is abandoned, and another is created. */
  static final Executor THREADS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("raftwood-request").factory());

  private final BlockingQueue<Result<A>> arrived = new LinkedBlockingQueue<>();
  private final Set<String> open = new HashSet<>();

  /**
   * A request to one node.
   *
   * @param <A> its response
   */
  @FunctionalInterface
  public interface Query<A> {
    /** Sends the request and waits for the response. */
    A ask() throws IOException;
  }

  /**
   * The result of a request: a response or a failure.
   *
   * @param <A> the response type
   */
  public record Result<A>(String endpoint, Optional<A> response, Optional<IOException> failure) {}

  /**
   * Sends a request to all {@code endpoints} in parallel.
   *
   * @param limit the timeout of each request
   * @return the results by endpoint
   */
  public static <A> Map<String, Result<A>> ofAll(
      Collection<String> endpoints, Duration limit, Function<String, Query<A>> question)
      throws InterruptedException {
    ParallelRequests<A> questions = new ParallelRequests<>();
    endpoints.forEach(
        endpoint -> questions.ask(endpoint, limit, THREADS, question.apply(endpoint)));
    Map<String, Result<A>> all = new LinkedHashMap<>();
    while (questions.awaitsSomebody()) {
      questions.next(limit).ifPresent(response -> all.put(response.endpoint(), response));
    }
    return all;
  }

  /** Starts a request to {@code endpoint} that times out after {@code limit}. */
  void ask(String endpoint, Duration limit, Executor threads, Query<A> question) {
    open.add(endpoint);
    CompletableFuture<A> future = new CompletableFuture<>();
    future
        .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((response, failure) ->
            arrived.add(
                new Result<>(
                    endpoint,
                    Optional.ofNullable(response),
                    Optional.ofNullable(failure).map(cause -> reason(cause, limit)))));
    threads.execute(() -> {
      try {
        future.complete(question.ask());
      } catch (IOException | RuntimeException e) {
        future.completeExceptionally(e);
      }
    });
  }

  private static IOException reason(Throwable cause, Duration limit) {
    if (cause instanceof TimeoutException) {
      return new IOException("no response within " + limit.toMillis() + " ms", cause);
    }
    return cause instanceof IOException failure ? failure : new IOException(cause);
  }

  /** The next response to arrive; empty when none does within {@code wait}. */
  Optional<Result<A>> next(Duration wait) throws InterruptedException {
    Optional<Result<A>> response =
        Optional.ofNullable(arrived.poll(wait.toMillis(), TimeUnit.MILLISECONDS));
    response.ifPresent(one -> open.remove(one.endpoint()));
    return response;
  }

  /** Whether a request to {@code endpoint} is in flight. */
  boolean awaits(String endpoint) {
    return open.contains(endpoint);
  }

  /** Whether any request is in flight. */
  boolean awaitsSomebody() {
    return !open.isEmpty();
  }
}
