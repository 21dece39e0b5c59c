package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.Optional;

/** The reads that this node can serve under its lease, on the calling thread. Thread-safe. */
public interface LeaseReads {
  /**
   * The {@code GET} replies for a prefix of {@code keys}, possibly empty. Each reply is at least as
   * new as the one before.
   */
  List<RedisReply> get(List<Bytes> keys);

  /**
   * The reply to {@code command}, if it is a read of few rows and can be served. It is {@link
   * io.raftwood.redis.RedisErrors#LONG} if they turn out to be too many or too large.
   */
  Optional<RedisReply> read(RedisCommand command);
}
