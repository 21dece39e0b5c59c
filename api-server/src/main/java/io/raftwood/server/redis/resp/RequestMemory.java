package io.raftwood.server.redis.resp;

import io.raftwood.redis.RedisReply;
import java.util.Optional;

/** Memory for long requests. */
@FunctionalInterface
public interface RequestMemory {
  /**
   * Takes {@code bytes} more for a request.
   *
   * @param whole what the request takes then
   * @return why it cannot have them; then nothing was taken
   */
  Optional<RedisReply.Error> take(long bytes, long whole);

  /** What an argument of so many bytes takes of the memory. */
  default long footprint(long bytes) {
    return bytes;
  }

  /** Gives back what was taken. */
  default void release(long bytes) {}
}
