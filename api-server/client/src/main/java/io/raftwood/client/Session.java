package io.raftwood.client;

import io.raftwood.client.transport.Request;
import io.raftwood.client.transport.Response;
import io.raftwood.client.transport.Retry;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Sends calls to one database. The path names it even if it is database 0, so that a node of 1.3.0
 * refuses the request rather than ignore a part of it. Thread-safe.
 */
record Session(Nodes nodes, int database) {
  private static final String FORM = "application/x-www-form-urlencoded";

  /** Returns the successful response, or one that refuses with an error among {@code expected}. */
  Response read(Call call, String... expected) {
    // Without the parameter, a read of a record may fall back to a stale replica.
    String level =
        nodes.consistency(call.isOfTree() ? Consistency.LINEARIZABLE : Consistency.LEASE);
    return nodes.send(request(call.with("consistency", level), false), nodes.timeout(), expected);
  }

  /** Like {@link #read}. */
  Response write(Call call, String... expected) {
    return nodes.send(request(call, true), nodes.timeout(), expected);
  }

  /** A write has an idempotency key of its own, so it is applied once however often it is sent. */
  Request request(Call call, boolean writes) {
    Map<String, String> headers = new HashMap<>();
    headers.put("Content-Type", call.takesForm() ? FORM : "application/octet-stream");
    if (writes) {
      headers.put(Request.IDEMPOTENCY_KEY, UUID.randomUUID().toString());
    }
    String parameters = call.parameters();
    String query = call.takesForm() || parameters.isEmpty() ? "" : "?" + parameters;
    byte[] body = call.takesForm() ? Call.utf8(parameters) : call.body();
    // A deletion takes seconds on a healthy node, so a second attempt would only add to the work.
    Retry retry = call.route().endsWith("delrange") ? Retry.SEQUENTIAL : Retry.HEDGED;
    return new Request(
        "POST", "/db/" + database + "/" + call.route() + query, headers, body, retry, writes);
  }

  /** Runs a deletion of several requests, each a {@code step} that returns how many it removed. */
  long deleteInSteps(LongSupplier step, BooleanSupplier more) {
    // No step is hedged, so they must begin at a node that is not frozen.
    nodes.send(Request.get("/livez"), nodes.timeout());
    long deleted = 0;
    try {
      do {
        deleted += step.getAsLong();
      } while (more.getAsBoolean());
      return deleted;
    } catch (RaftwoodException e) {
      if (deleted == 0) {
        throw e;
      }
      throw new OutcomeUnknownException(
          "at least "
              + deleted
              + " were deleted; repeat the call to delete the others: "
              + e.getMessage());
    }
  }
}
