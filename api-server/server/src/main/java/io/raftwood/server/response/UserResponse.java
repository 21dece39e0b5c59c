package io.raftwood.server.response;

import io.raftwood.json.Inline;
import java.util.List;
import java.util.Optional;

/** An item of {@code /admin/users}. */
public record UserResponse(
    String name, @Inline UserRights rights, Optional<OldPassword> oldPassword) {
  /** Whether clients still use the password from before a rotation. */
  public record OldPassword(
      long connections, Optional<Long> idleSeconds, List<String> unreachable) {}
}
