package io.raftwood.redis.machine.command;

import io.raftwood.redis.RedisReply;

/**
 * A call is not carried out: {@link io.raftwood.redis.machine.RedisMachine} answers with {@link
 * #reply}. A command throws it before its first change.
 */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient RedisReply.Error reply;

  public RefusedException(RedisReply.Error reply) {
    // Without a stack trace: it is an answer like others.
    super(reply.message(), null, false, false);
    this.reply = reply;
  }

  public RedisReply.Error reply() {
    return reply;
  }
}
