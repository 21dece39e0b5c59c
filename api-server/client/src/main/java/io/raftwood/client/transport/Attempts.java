package io.raftwood.client.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The attempts of one request. Not thread-safe. */
final class Attempts {
  static final String UNKNOWN = "outcome-unknown";

  /** It may strike after the commit, and a retry would only repeat it. */
  private static final String DEFECT = "internal-fault";

  /** A body of this size fits into the socket's buffers, so writing it cannot block. */
  private static final int BUFFERED_BYTES = 16 * 1024;

  /** A node responds within ten seconds, by default, if it can. */
  private static final Duration ATTEMPT = Duration.ofSeconds(12);

  /** With less time left, an attempt would only make the outcome of a write unknown. */
  private static final Duration ATTEMPT_MIN = Duration.ofMillis(500);

  private static final Duration PAUSE = Duration.ofMillis(250);

  private final ParallelRequests<Response> questions = new ParallelRequests<>();
  private final Map<String, String> reasons = new LinkedHashMap<>();
  private final List<Thread> uploads = new ArrayList<>();
  private final long start = System.nanoTime();
  private final Transport http;
  private final RetryPolicy policy;
  private final Request request;
  private Optional<String> inDoubt = Optional.empty();
  private Response reply;
  private boolean reachable;
  private boolean mayBeDone;
  private boolean hopeless;

  Attempts(Transport http, RetryPolicy policy, Request request) {
    this.http = http;
    this.policy = policy;
    this.request = request;
  }

  /** Returns the first definite response. */
  Response onAny(List<String> endpoints) throws UnsettledException {
    try {
      while (!settledInRound(endpoints) && !settledInPause()) {
        if (!worthAnotherRound()) {
          throw unsettled();
        }
      }
      return reply;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw unsettled();
    } finally {
      uploads.forEach(Thread::interrupt);
    }
  }

  /** Returns the definite response to a single attempt. */
  Response onceOn(String endpoint) throws UnsettledException {
    try {
      ask(endpoint);
      if (settledWithin(attemptTimeout())) {
        return reply;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      uploads.forEach(Thread::interrupt);
    }
    throw unsettled();
  }

  /** Whether an attempt at {@code endpoint} is still in flight. */
  boolean awaits(String endpoint) {
    return questions.awaits(endpoint);
  }

  private UnsettledException unsettled() {
    return new UnsettledException(
        reasons,
        new UnsettledException.Findings(
            reply != null,
            reachable || questions.awaitsSomebody(),
            inDoubt,
            mayBeDone(),
            Thread.currentThread().isInterrupted()));
  }

  private boolean mayBeDone() {
    return mayBeDone || request.writes() && questions.awaitsSomebody();
  }

  /** Tries each endpoint that has no attempt in flight, until a response is definite. */
  private boolean settledInRound(List<String> endpoints) throws InterruptedException {
    reachable = false;
    for (String endpoint : endpoints) {
      boolean due = policy.repeatsRounds() ? hasTime() : !reasons.containsKey(endpoint);
      if (due && !questions.awaits(endpoint) && maySend()) {
        ask(endpoint);
        if (settledWithin(patience(endpoints.size()))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean settledInPause() throws InterruptedException {
    return worthAnotherRound() && settledWithin(least(PAUSE, left()));
  }

  /** False if every connection was refused: an immediate retry would be refused too. */
  private boolean worthAnotherRound() {
    if (!policy.repeatsRounds()) {
      return questions.awaitsSomebody();
    }
    return questions.awaitsSomebody()
        ? !left().isZero()
        : (reachable || mayBeDone) && hasTime() && maySend();
  }

  private boolean maySend() {
    return !hopeless
        && (request.retry() != Retry.AT_MOST_ONCE
            || inDoubt.isEmpty() && !questions.awaitsSomebody());
  }

  private void ask(String endpoint) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Duration timeout = attemptTimeout();
    reasons.put(endpoint, "no response");
    Executor threads =
        request.body().length > BUFFERED_BYTES ? this::upload : ParallelRequests.THREADS;
    questions.ask(endpoint, timeout, threads, () -> http.send(endpoint, request, timeout));
  }

  /**
   * No timeout ends the write to a node that reads nothing, and only on a virtual thread does an
   * interrupt. Others stay on platform threads, which a busy application cannot hold up.
   */
  private void upload(Runnable attempt) {
    uploads.add(Thread.ofVirtual().name("raftwood-request").start(attempt));
  }

  /** The delay before the next node is tried; for hedged requests, all fit in half the time. */
  private Duration patience(int nodes) {
    return request.retry() == Retry.HEDGED
        ? least(ParallelRequests.PATIENCE, left().dividedBy(2L * nodes))
        : attemptTimeout();
  }

  private Duration attemptTimeout() {
    return policy.repeatsRounds() ? least(ATTEMPT, left()) : policy.timeout();
  }

  private boolean hasTime() {
    return left().compareTo(ATTEMPT_MIN) >= 0;
  }

  private Duration left() {
    long spent = policy.repeatsRounds() ? System.nanoTime() - start : 0;
    return Duration.ofNanos(Math.max(0, policy.timeout().toNanos() - spent));
  }

  /** Whether the next response arrives in time and is definite. */
  private boolean settledWithin(Duration wait) throws InterruptedException {
    Optional<ParallelRequests.Result<Response>> next = questions.next(wait);
    return next.isPresent() && settledBy(next.get());
  }

  private boolean settledBy(ParallelRequests.Result<Response> next) {
    next.failure().ifPresent(failure -> failed(next.endpoint(), failure));
    if (next.response().isEmpty()) {
      return false;
    }
    reply = next.response().get();
    reachable = true;
    if (reply.error().equals(UNKNOWN) || request.writes() && reply.error().equals(DEFECT)) {
      inDoubt = Optional.of(reply.endpoint());
      mayBeDone = true;
    }
    if (policy.isDefinite(reply, mayBeDone())) {
      return true;
    }
    reasons.put(reply.endpoint(), policy.reason(reply));
    hopeless |= policy.isHopeless(reply);
    return false;
  }

  private void failed(String endpoint, IOException failure) {
    reasons.put(endpoint, policy.reason(endpoint, failure));
    reachable |= isReachable(failure);
    boolean sent =
        failure instanceof ForeignResponseException foreign
            ? foreign.wasSent()
            : !(failure instanceof NotSentException);
    if (sent) {
      inDoubt = Optional.of(endpoint);
      mayBeDone |= request.writes();
    }
  }

  /** Whether a node may be behind the endpoint that failed so, and worth another attempt. */
  static boolean isReachable(IOException failure) {
    return failure instanceof ForeignResponseException foreign
        ? foreign.isTransient()
        : !(failure instanceof NotSentException);
  }

  static Duration least(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
