package io.raftwood.server.client.access;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether clients still use an old password.
 *
 * @param connections open Redis connections that have logged in with it
 * @param idleSeconds since the last login or HTTP request with it, if there was one since it is old
 * @param unreachable the nodes whose clients are not counted
 */
public record PasswordUse(long connections, Optional<Long> idleSeconds, List<String> unreachable) {
  public PasswordUse plus(PasswordUse other) {
    return new PasswordUse(
        connections + other.connections,
        Stream.concat(idleSeconds.stream(), other.idleSeconds.stream()).min(Long::compare),
        Stream.concat(unreachable.stream(), other.unreachable.stream()).toList());
  }
}
