package io.raftwood.cluster.user;

import java.util.Optional;

/**
 * Who a client has proved to be, and how.
 *
 * @param password the hash that its password has matched; empty for a certificate
 */
public record Login(UserRecord user, Optional<PasswordHash> password) {
  public static Login byCertificate(UserRecord user) {
    return new Login(user, Optional.empty());
  }

  /** This login with the user's rights in {@code users}; empty if it is not valid there. */
  public Optional<Login> in(Users users) {
    return users
        .find(user.name())
        .filter(now -> now.created() == user.created())
        .map(now -> new Login(now, password))
        .filter(Login::isValid);
  }

  private boolean isValid() {
    return password.isEmpty() || password.get().equals(user.password()) || usesOldPassword();
  }

  public boolean usesOldPassword() {
    return password.isPresent() && password.equals(user.oldPassword());
  }
}
