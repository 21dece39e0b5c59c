package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.stream.IntStream;

/** Replies as clients of RESP2 see them. */
final class FirstProtocol {

  private FirstProtocol() {}

  /** {@code reply} of nils, numbers, strings and arrays only; an array that is nil is empty. */
  static RedisReply of(RedisReply reply) {
    if (reply instanceof RedisReply.Decimal decimal) {
      return new RedisReply.Bulk(Bytes.utf8(RedisDoubles.text(decimal.number())));
    }
    if (reply instanceof RedisReply.Resp3 coordinate) {
      return new RedisReply.Bulk(coordinate.text());
    }
    if (reply instanceof RedisReply.Array array) {
      return of(array.replies());
    }
    if (reply instanceof RedisReply.Shaped shaped && shaped.shape() == RedisReply.Shape.KEYED) {
      List<RedisReply> parts = shaped.replies();
      return new RedisReply.Array(
          IntStream.range(0, parts.size() / 2)
              .mapToObj(i -> of(parts.subList(2 * i, 2 * i + 2)))
              .toList());
    }
    if (reply instanceof RedisReply.Shaped shaped) {
      return of(shaped.replies());
    }
    return reply;
  }

  private static RedisReply of(List<RedisReply> replies) {
    return new RedisReply.Array(replies.stream().map(FirstProtocol::of).toList());
  }
}
