package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.concurrent.Daemons;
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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Questions to several nodes at the same time, so that one that takes them and stays silent, as a
 * frozen host does, holds up no other. For one thread.
 *
 * @param <A> an answer
 */
public final class ParallelRequests<A> {
  /** After so long without an answer another node is asked as well. */
  public static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Threads end with the process; one that hangs is left alone and another one made. */
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Daemons.named("request"));

  private final BlockingQueue<Result<A>> arrived = new LinkedBlockingQueue<>();
  private final Set<String> open = new HashSet<>();

  /**
   * What is asked of one node.
   *
   * @param <A> its answer
   */
  @FunctionalInterface
  public interface Query<A> {
    /** Asks and waits for the answer. */
    A ask() throws IOException;
  }

  /**
   * What came of a question: an answer, or why there is none.
   *
   * @param <A> its answer
   * @param endpoint who was asked
   */
  public record Result<A>(String endpoint, Optional<A> response, Optional<IOException> failure) {}

  /**
   * Asks all of {@code endpoints} at the same time.
   *
   * @param limit after which a question has failed
   * @return what came of each, by endpoint
   */
  public static <A> Map<String, Result<A>> ofAll(
      Collection<String> endpoints, Duration limit, Function<String, Query<A>> question) {
    ParallelRequests<A> questions = new ParallelRequests<>();
    endpoints.forEach(endpoint -> questions.ask(endpoint, limit, question.apply(endpoint)));
    Map<String, Result<A>> all = new LinkedHashMap<>();
    while (questions.awaitsSomebody()) {
      questions.next(limit).ifPresent(response -> all.put(response.endpoint(), response));
    }
    return all;
  }

  /** Asks {@code endpoint}; after {@code limit} that has failed. */
  public void ask(String endpoint, Duration limit, Query<A> question) {
    open.add(endpoint);
    CompletableFuture<A> future = new CompletableFuture<>();
    future
        .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete(
            (response, failure) ->
                arrived.add(
                    new Result<>(
                        endpoint,
                        Optional.ofNullable(response),
                        Optional.ofNullable(failure).map(cause -> reason(cause, limit)))));
    THREADS.execute(
        () -> {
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

  /** The next answer to arrive; empty when none does within {@code wait}. */
  public Optional<Result<A>> next(Duration wait) {
    try {
      Optional<Result<A>> response =
          Optional.ofNullable(arrived.poll(wait.toMillis(), TimeUnit.MILLISECONDS));
      response.ifPresent(one -> open.remove(one.endpoint()));
      return response;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailedException(ExitCode.FAILED, "interrupted");
    }
  }

  /** Whether {@code endpoint} was asked and has not answered. */
  public boolean awaits(String endpoint) {
    return open.contains(endpoint);
  }

  /** Whether anybody who was asked has not answered. */
  public boolean awaitsSomebody() {
    return !open.isEmpty();
  }
}
