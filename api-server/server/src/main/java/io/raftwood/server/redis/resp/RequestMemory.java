package io.raftwood.server.redis.resp;

import io.raftwood.redis.RedisReply;
import java.util.Optional;

/** The memory budget for large requests. */
@FunctionalInterface
public interface RequestMemory {
  /**
   * Takes {@code bytes} more for a request.
   *
   * @param whole the request's total size
   * @return the error if the memory is refused; then nothing was taken
   */
  Optional<RedisReply.Error> take(long bytes, long whole);

  /** What an argument of so many bytes takes of the memory. */
  default long footprint(long bytes) {
    return bytes;
  }

  default void release(long bytes) {}
}
