package io.raftwood.redis;

/** Thrown when a client's arguments are not a valid command; {@link #reply} says why. */
public final class RedisSyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient RedisReply.Error reply;

  public RedisSyntaxException(RedisReply.Error reply) {
    // Without a stack trace: bad input must not cost more than good input.
    super(reply.message(), null, false, false);
    this.reply = reply;
  }

  /** An exception whose reply has the code {@code ERR}. */
  public static RedisSyntaxException of(String message) {
    return new RedisSyntaxException(RedisReply.Error.of(message));
  }

  public RedisReply.Error reply() {
    return reply;
  }
}
