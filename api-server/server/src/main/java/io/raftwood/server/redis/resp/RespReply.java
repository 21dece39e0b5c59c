package io.raftwood.server.redis.resp;

/** A reply to a Redis client. */
@FunctionalInterface
public interface RespReply {
  void writeTo(ReplyWriter out);
}
