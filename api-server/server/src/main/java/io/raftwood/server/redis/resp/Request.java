package io.raftwood.server.redis.resp;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.Optional;

/**
 * A request as it was read from a client.
 *
 * @param arguments the command's name first; empty if they were dropped
 * @param refusal why they were dropped, if so
 * @param bytes what they take in memory
 * @param granted how much of that {@link RequestMemory} granted; it must be released
 * @param droppedName the first of the dropped arguments, if it is short; else empty
 */
public record Request(
    List<Bytes> arguments,
    Optional<RedisReply.Error> refusal,
    long bytes,
    long granted,
    Bytes droppedName) {
  public Request(
      List<Bytes> arguments, Optional<RedisReply.Error> refusal, long bytes, long granted) {
    this(arguments, refusal, bytes, granted, Bytes.EMPTY);
  }
}
