package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.settings.HttpLimits;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * One endpoint.
 *
 * @param path exact
 * @param operation its name in metrics
 * @param family its group in the outcome table
 * @param takesBody whether the body is kept for the handler; otherwise it is read and dropped
 * @param method the only method allowed besides {@code HEAD} for {@code GET}; empty = any
 * @param handler responds; must not block
 * @param access the access level that it requires
 * @param changes whether a request may change something
 * @param database the one that the request has named, by its path or its login
 */
public record Route(
    String path,
    String operation,
    OutcomeGroup family,
    boolean takesBody,
    String method,
    Consumer<ApiExchange> handler,
    Access access,
    boolean changes,
    OptionalInt database) {
  /**
   * The size of a backup page beyond its largest value: the largest field, the name of its hash,
   * and the items before it.
   */
  private static final int PAGE_BYTES = 3 << 20;

  /**
   * An endpoint with its family's default access level. An admin's counts as a change unless its
   * method is {@code GET}, so that a new one cannot escape the audit log.
   */
  public Route(
      String path,
      String operation,
      OutcomeGroup family,
      boolean takesBody,
      String method,
      Consumer<ApiExchange> handler) {
    this(
        path,
        operation,
        family,
        takesBody,
        method,
        handler,
        family.access(),
        family.writes() || family == OutcomeGroup.ADMIN && !method.equals("GET"),
        OptionalInt.empty());
  }

  /** A copy with another access level. */
  public Route with(Access other) {
    return new Route(path, operation, family, takesBody, method, handler, other, changes, database);
  }

  /** A copy that changes nothing, whatever its method. */
  public Route readOnly() {
    return new Route(path, operation, family, takesBody, method, handler, access, false, database);
  }

  /** A copy for the requests that name the database {@code number}. */
  Route in(int number) {
    return new Route(
        path,
        operation,
        family,
        takesBody,
        method,
        handler,
        access,
        changes,
        OptionalInt.of(number));
  }

  /** A copy that refuses a request whose parameter {@code db} is not its database. */
  public Route checkingDatabase() {
    Consumer<ApiExchange> checked =
        call -> {
          DatabaseParameter.check(call, call.query());
          handler.accept(call);
        };
    return new Route(
        path, operation, family, takesBody, method, checked, access, changes, database);
  }

  /** What a request or one of its parts needs for {@code needed}. */
  public Permission permission(Access needed) {
    return new Permission(needed, database.orElse(0));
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

  /** A placeholder route that responds with {@code outcome}. */
  public static Route none(Outcome outcome) {
    return new Route(
        "", "none", OutcomeGroup.NONE, false, "", call -> call.respond(Reply.of(outcome)));
  }

  /** A copy that responds with {@code reply} and drops the body. */
  public Route refusing(Reply reply) {
    return new Route(
        path, operation, family, false, "", call -> call.respond(reply), access, changes, database);
  }

  /** The size limit of the body. */
  public int bodyBytesMax(HttpLimits limits) {
    return limits.bodyBytesMax() + (family == OutcomeGroup.ADMIN ? PAGE_BYTES : 0);
  }

  /** Whether the HTTP method {@code candidate} is allowed. */
  public boolean allows(String candidate) {
    return method.isEmpty()
        || method.equals(candidate)
        || method.equals("GET") && candidate.equals("HEAD");
  }

  /** A copy that rejects the request's method. */
  public Route refused() {
    return refusing(Reply.of(Outcome.METHOD_NOT_ALLOWED, method));
  }
}
