package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.settings.HttpLimits;
import java.util.function.Consumer;

/**
 * One endpoint.
 *
 * @param path exact
 * @param operation its name in metrics
 * @param family how its outcomes look
 * @param takesBody whether the body is kept for the handler; otherwise it is read and dropped
 * @param method the only method allowed besides {@code HEAD} for {@code GET}; empty = any
 * @param handler answers; must not block
 * @param access who may call it
 */
public record Route(
    String path,
    String operation,
    OutcomeGroup family,
    boolean takesBody,
    String method,
    Consumer<ApiExchange> handler,
    Access access) {
  /**
   * What a page of a backup has beside the longest value: the longest field, the name of its hash,
   * and the items before it.
   */
  private static final int PAGE_BYTES = 3 << 20;

  /** An endpoint for whom its family is for. */
  public Route(
      String path,
      String operation,
      OutcomeGroup family,
      boolean takesBody,
      String method,
      Consumer<ApiExchange> handler) {
    this(path, operation, family, takesBody, method, handler, family.access());
  }

  /** This for others. */
  public Route with(Access other) {
    return new Route(path, operation, family, takesBody, method, handler, other);
  }

  /** An endpoint that any method reaches and that reads no body. */
  public static Route any(String path, OutcomeGroup family, Consumer<ApiExchange> handler) {
    return new Route("/" + path, path, family, false, "", handler);
  }

  /** An endpoint that any method reaches and that reads the body. */
  public static Route withBody(String path, OutcomeGroup family, Consumer<ApiExchange> handler) {
    return new Route("/" + path, path, family, true, "", handler);
  }

  /** An endpoint that one method reaches. */
  public static Route only(
      String method, String path, OutcomeGroup family, Consumer<ApiExchange> handler) {
    return new Route("/" + path, path, family, false, method, handler);
  }

  /** A route that is none: answers with {@code outcome}. */
  public static Route none(Outcome outcome) {
    return new Route(
        "", "none", OutcomeGroup.NONE, false, "", call -> call.respond(Reply.of(outcome)));
  }

  /** This with a handler that answers {@code reply}, whatever the body. */
  public Route refusing(Reply reply) {
    return new Route(path, operation, family, false, "", call -> call.respond(reply), access);
  }

  /** Longest body. */
  public int bodyBytesMax(HttpLimits limits) {
    return limits.bodyBytesMax() + (family == OutcomeGroup.ADMIN ? PAGE_BYTES : 0);
  }

  /** Whether {@code candidate} is let through. */
  public boolean allows(String candidate) {
    return method.isEmpty()
        || method.equals(candidate)
        || method.equals("GET") && candidate.equals("HEAD");
  }

  /** This with a handler that refuses the method. */
  public Route refused() {
    return refusing(Reply.of(Outcome.METHOD_NOT_ALLOWED, method));
  }

  /** The outcome when the store has not answered in time. */
  public Outcome takenTooLong() {
    return family.writes() ? Outcome.OUTCOME_UNKNOWN : Outcome.NO_QUORUM;
  }
}
