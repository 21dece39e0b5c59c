package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;

/**
 * A part of a reply that is too long to be buffered.
 *
 * @param rest runs in place of the same request, once the output buffer has room
 */
public record PartialReply(Bytes bytes, LocalCommand rest) implements RespReply {
  @Override
  public void writeTo(ReplyWriter out) {
    out.raw(bytes);
  }
}
