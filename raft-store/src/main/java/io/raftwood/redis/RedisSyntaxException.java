package io.raftwood.redis;

/** A client's words are no command that can be carried out; {@link #reply} says why. */
public final class RedisSyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient RedisReply.Error reply;

  /** Answered with {@code reply}. */
  public RedisSyntaxException(RedisReply.Error reply) {
    // Without a stack trace: bad input must not cost more than good input.
    super(reply.message(), null, false, false);
    this.reply = reply;
  }

  /** Answered with an error of the code {@code ERR}. */
  public static RedisSyntaxException of(String message) {
    return new RedisSyntaxException(RedisReply.Error.of(message));
  }

  /** The answer, in Redis' words. */
  public RedisReply.Error reply() {
    return reply;
  }
}
