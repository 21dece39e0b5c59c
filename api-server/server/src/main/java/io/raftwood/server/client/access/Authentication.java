package io.raftwood.server.client.access;

import io.raftwood.cluster.user.Login;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.Users;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/**
 * Authenticates the clients of all ports. Thread-safe.
 *
 * @param on whether clients need a password or a certificate
 */
public record Authentication(boolean on, Supplier<Users> users, CredentialCheck check) {
  /** The name if it is a user's, and else empty text: it may be a misplaced password. */
  public String loggable(String name) {
    return users.get().find(name).isPresent() ? name : "";
  }

  /**
   * The user of a connection whose protocol does not send a password with each request.
   *
   * @param session the TLS session, if any; looked up once the client has sent a request
   */
  public ConnectionUser userOf(InetSocketAddress client, Supplier<Optional<SSLSession>> session) {
    return new ConnectionUser(on, users, check, ClientNetwork.of(client), session);
  }

  /**
   * The caller of a request that was just admitted, as the user of a connection.
   *
   * @param login that of the request, if any
   * @param readOnly whether all roles but {@link Role#READ} are given up
   */
  public ConnectionUser userOf(InetSocketAddress client, Optional<Login> login, boolean readOnly) {
    ConnectionUser user = userOf(client, Optional::empty);
    login.ifPresent(user::become);
    if (readOnly) {
      user.restrictToReading();
    }
    return user;
  }
}
