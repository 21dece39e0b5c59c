package io.raftwood.server.redis.session;

import io.raftwood.redis.RedisReply;
import io.raftwood.server.client.Failure;
import io.raftwood.server.client.Outcome;

/**
 * Maps failures to error replies. Clients retry automatically on {@code TRYAGAIN} and {@code
 * CLUSTERDOWN}, so these codes are used only if the request certainly had no effect.
 */
public final class Failures {
  private Failures() {}

  /**
   * The outcome of {@code reply} in metrics. A connection's own memory limits count as overload.
   */
  public static String outcome(RedisReply reply) {
    if (!(reply instanceof RedisReply.Error error)) {
      return Outcome.OK.token();
    }
    boolean overloaded =
        error.code().equals("TRYAGAIN") && error.message().startsWith("overloaded");
    return overloaded ? Outcome.OVERLOADED.token() : "error";
  }

  public static RedisReply.Error error(Failure failure) {
    String detail = failure.detail();
    return switch (failure.outcome()) {
      case OVERLOADED ->
          new RedisReply.Error("TRYAGAIN", "overloaded, nothing was done: " + detail);
      case NOT_READY -> Refusals.NOT_READY;
      case NO_QUORUM ->
          new RedisReply.Error("CLUSTERDOWN", "no leader responds, nothing was done: " + detail);
      case DISK_FULL -> new RedisReply.Error("OOM", "disk full, nothing was done: " + detail);
      case LEVEL_TOO_LOW -> RedisReply.Error.of("nothing was done: " + detail);
      case OUTCOME_UNKNOWN ->
          RedisReply.Error.of("outcome unknown, the command may or may not take effect: " + detail);
      case PASSWORD_DELAYED ->
          new RedisReply.Error("WRONGPASS", "too many failed logins: wait for " + detail);
      default -> RedisReply.Error.of("internal error; the node's log has it under " + detail);
    };
  }
}
