package io.raftwood.client;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.client.transport.Request;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Operations that take effect atomically if conditions hold. All records and trees must be in one
 * Raft group. Immutable: each method returns another transaction, and nothing is sent before {@link
 * #commit}.
 */
public final class Transaction {
  private final Session session;
  private final List<Condition> conditions;
  private final List<Op> then;
  private final List<Op> otherwise;

  /**
   * What a transaction has done.
   *
   * @param succeeded whether all conditions held
   * @param results one for each operation of the branch that was executed
   */
  public record Outcome(boolean succeeded, List<Result> results) {}

  /**
   * The result of an operation.
   *
   * @param error empty, or why a read or a deletion found nothing: {@code not-found}, or for a read
   *     also {@code wrong-kind} or {@code no-such-tree}
   * @param value what was read, the sum of an increment, or the number that a range deletion
   *     removed
   * @param revision that of what was read, or else 0
   */
  public record Result(String error, byte[] value, long revision) {
    /** Whether there is no {@link #error}. */
    public boolean found() {
      return error.isEmpty();
    }

    /** The value as UTF-8. */
    public String text() {
      return Call.text(value);
    }

    /** The value as an integer. */
    public long number() {
      return Long.parseLong(text().strip());
    }
  }

  Transaction(Session session) {
    this(session, List.of(), List.of(), List.of());
  }

  private Transaction(
      Session session, List<Condition> conditions, List<Op> then, List<Op> otherwise) {
    this.session = session;
    this.conditions = conditions;
    this.then = then;
    this.otherwise = otherwise;
  }

  /** Adds conditions, all of which must hold. */
  public Transaction when(Condition... more) {
    return new Transaction(session, joined(conditions, more), then, otherwise);
  }

  /** Adds operations for the case that they hold. Each sees the effects of those before it. */
  public Transaction then(Op... more) {
    return new Transaction(session, conditions, joined(then, more), otherwise);
  }

  /** Adds operations for the case that one does not. */
  public Transaction otherwise(Op... more) {
    return new Transaction(session, conditions, then, joined(otherwise, more));
  }

  private static <T> List<T> joined(List<T> some, T[] more) {
    return Stream.concat(some.stream(), Arrays.stream(more)).toList();
  }

  /**
   * Executes the transaction. A condition that does not hold is no failure: check {@link
   * Outcome#succeeded}.
   *
   * @throws RefusedException with {@code call-refused} if a write has failed, which undoes the
   *     others
   */
  public Outcome commit() {
    return commit(request(), session.nodes().timeout());
  }

  Request request() {
    StringBuilder lines = new StringBuilder();
    conditions.forEach(condition -> lines.append(condition.line()));
    then.forEach(op -> lines.append(op.call().line("then")));
    otherwise.forEach(op -> lines.append(op.call().line("else")));
    boolean writes = Stream.concat(then.stream(), otherwise.stream()).anyMatch(Op::writes);
    return session.request(Call.of("txn").with(Call.BODY, lines.toString()), writes);
  }

  /** Sends a {@link #request}. Sent again, it gets the same outcome. */
  Outcome commit(Request request, Duration limit) {
    List<JSONObject> lines =
        session.nodes().send(request, limit).text().lines().map(JSON::parseObject).toList();
    boolean succeeded = lines.getFirst().getString("branch").equals("then");
    List<Op> executed = succeeded ? then : otherwise;
    return new Outcome(
        succeeded,
        IntStream.range(0, executed.size())
            .mapToObj(at -> result(executed.get(at).call(), lines.get(at + 1)))
            .toList());
  }

  private static Result result(Call call, JSONObject line) {
    if (line.containsKey("error")) {
      return new Result(line.getString("error"), new byte[0], 0);
    }
    if (call.isOfTree()) {
      JSONObject body = line.getJSONObject("body");
      String data = body.getString("data");
      boolean missing =
          data == null || call.route().equals("dt/delete") && !body.getBooleanValue("existed");
      return missing
          ? new Result(Records.NOT_FOUND, new byte[0], 0)
          : new Result("", Call.utf8(data), body.getLongValue("version"));
    }
    String body = Objects.requireNonNullElse(line.getString("body"), "");
    if (call.route().equals("delrange")) {
      body = JSON.parseObject(body).getString("deleted");
    }
    byte[] value =
        line.containsKey("body64")
            ? Base64.getDecoder().decode(line.getString("body64"))
            : Call.utf8(body);
    return new Result("", value, line.getLongValue("rev"));
  }
}
