package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/**
 * Who uses a connection: whoever said a name and password on it last, else whom the client's
 * certificate stands for. A user who is removed, or gets another password or other roles, has to
 * say them again, unless the certificate stands for the same user. For one thread at a time.
 */
public final class ConnectionUser {
  private final boolean asked;
  private final Supplier<Users> users;
  private final CredentialCheck check;
  private final Bytes client;
  private final Supplier<Optional<SSLSession>> session;
  private Optional<ClientCertificate> certificate;
  private Optional<UserRecord> user = Optional.empty();

  /** The name of the last login. It outlasts {@code user}: nobody becomes another user unasked. */
  private Optional<String> login = Optional.empty();

  /** The version of the users among whom {@code user} was found last. */
  private long usersVersion = -1;

  private boolean readOnly;

  ConnectionUser(
      boolean asked,
      Supplier<Users> users,
      CredentialCheck check,
      Bytes client,
      Supplier<Optional<SSLSession>> session) {
    this.asked = asked;
    this.users = users;
    this.check = check;
    this.client = client;
    this.session = session;
  }

  /** Whether anybody has to say who he is. */
  public boolean isAsked() {
    return asked;
  }

  /** The user's name; empty if it is not known. */
  public Optional<String> name() {
    return current().map(UserRecord::name);
  }

  /** Whether everything that is open to {@code role} is open here. */
  public boolean may(Role role) {
    return (!readOnly || role == Role.READ)
        && (!asked || current().filter(known -> known.may(role)).isPresent());
  }

  /** From now on no role but {@link Role#READ} counts, whoever logs in. */
  void restrictToReading() {
    readOnly = true;
  }

  /** Whether it has given up all roles but {@link Role#READ}. */
  public boolean isReadOnly() {
    return readOnly;
  }

  /** Whether the user is known, or need not be. */
  public boolean isAdmitted() {
    return !asked || current().isPresent();
  }

  /** Whether the client has said who it is, and this node cannot refuse it anything yet. */
  public boolean isUndecided() {
    return !users.get().confirmed() && (user.isPresent() || certificate().isPresent());
  }

  /**
   * Whom {@code name} and {@code password} stand for; nobody if they are wrong. {@link #become}
   * makes it this connection's user. Fails as {@link CredentialCheck#user(String, Bytes)}.
   */
  public CompletableFuture<Optional<UserRecord>> find(String name, Bytes password) {
    return check.user(name, password, client);
  }

  /** From now on {@code known} uses the connection. */
  public void become(UserRecord known) {
    user = Optional.of(known);
    login = Optional.of(known.name());
    usersVersion = -1;
  }

  /** Forgets name and password. */
  public void forget() {
    user = Optional.empty();
    login = Optional.empty();
  }

  private Optional<UserRecord> current() {
    Users now = users.get();
    if (user.isPresent() && now.version() != usersVersion) {
      user = now.find(user.get().name()).filter(user.get()::equals);
      usersVersion = now.version();
    }
    if (user.isPresent()) {
      return user;
    }
    return certificate()
        .flatMap(shown -> shown.userAt(Instant.now()))
        .filter(name -> login.orElse(name).equals(name))
        .flatMap(now::find);
  }

  /** Not known before the handshake has ended, as it has when something is asked of us. */
  private Optional<ClientCertificate> certificate() {
    if (certificate == null) {
      certificate = session.get().flatMap(ClientCertificate::shown);
    }
    return certificate;
  }
}
