package io.raftwood.redis.machine.command;

import io.raftwood.redis.RedisReply;

/** Rejects a call with the error {@link #reply}. A command throws it before its first change. */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient RedisReply.Error reply;

  public RefusedException(RedisReply.Error reply) {
    // No stack trace: this is an ordinary reply.
    super(reply.message(), null, false, false);
    this.reply = reply;
  }

  public RedisReply.Error reply() {
    return reply;
  }
}
