package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.DatabaseSet;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/**
 * The user of a connection: the last one to log in on it, else the user of the client certificate.
 * A user who is removed, or whose password, roles or databases change, has to log in again, unless
 * the certificate identifies the same user. For one thread at a time.
 */
public final class ConnectionUser {
  private final boolean asked;
  private final Supplier<Users> users;
  private final CredentialCheck check;
  private final Bytes client;
  private final Supplier<Optional<SSLSession>> session;
  private Optional<ClientCertificate> certificate;
  private Optional<UserRecord> user = Optional.empty();

  /** The last login's name. It outlasts {@code user}, so the identity never changes silently. */
  private Optional<String> login = Optional.empty();

  /** The version of the user list in which {@code user} was last found. */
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

  /** Whether authentication is required. */
  public boolean isAsked() {
    return asked;
  }

  /** The user's name; empty if it is not known. */
  public Optional<String> name() {
    return current().map(UserRecord::name);
  }

  /** Whether the connection has {@code role}. */
  public boolean may(Role role) {
    return (!readOnly || role == Role.READ)
        && (!asked || current().filter(known -> known.may(role)).isPresent());
  }

  /** The databases in which the roles apply; none while the user is not known. */
  public DatabaseSet databases() {
    return asked ? current().map(UserRecord::databases).orElse(DatabaseSet.NONE) : DatabaseSet.ALL;
  }

  /** Whether {@code database} is one of the {@link #databases}. */
  public boolean mayUse(int database) {
    return databases().contains(database);
  }

  /** From now on no role but {@link Role#READ} counts, whoever logs in. */
  void restrictToReading() {
    readOnly = true;
  }

  /** Whether the connection has given up all roles but {@link Role#READ}. */
  public boolean isReadOnly() {
    return readOnly;
  }

  /** Whether the user is known, or need not be. */
  public boolean isAdmitted() {
    return !asked || current().isPresent();
  }

  /** Whether the client has identified itself, but this node's user list is not confirmed yet. */
  public boolean isUndecided() {
    return !users.get().confirmed() && (user.isPresent() || certificate().isPresent());
  }

  /**
   * The user with {@code name} and {@code password}; empty if they are wrong. {@link #become} makes
   * it this connection's user. Fails as {@link CredentialCheck#user(String, Bytes)}.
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

  /** Looked up lazily: the handshake is sure to be complete only once a request has arrived. */
  private Optional<ClientCertificate> certificate() {
    if (certificate == null) {
      certificate = session.get().flatMap(ClientCertificate::shown);
    }
    return certificate;
  }
}
