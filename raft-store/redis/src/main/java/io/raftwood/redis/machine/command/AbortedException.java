package io.raftwood.redis.machine.command;

import io.raftwood.redis.RedisReply;

/** Ends a generic command at any point and undoes its changes. A script cannot catch it. */
public final class AbortedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient RedisReply.Error reply;

  public AbortedException(RedisReply.Error reply) {
    super(reply.message(), null, false, false);
    this.reply = reply;
  }

  RedisReply.Error reply() {
    return reply;
  }
}
