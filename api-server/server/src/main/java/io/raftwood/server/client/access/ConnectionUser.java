package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Login;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/**
 * The user of a connection: the last one to log in on it, else the user of the client certificate.
 * It always has that user's present rights, until its credential {@linkplain #isRevoked is
 * revoked}. For one thread at a time.
 */
public final class ConnectionUser {
  private final boolean asked;
  private final Supplier<Users> users;
  private final CredentialCheck check;
  private final Bytes client;
  private final Supplier<Optional<SSLSession>> session;
  private Optional<ClientCertificate> certificate;

  /** It outlasts its revocation, so that the connection never silently becomes another user's. */
  private volatile Optional<Login> login = Optional.empty();

  private boolean revoked;

  /** The version of the user list against which {@code login} was last checked. */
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

  /** The channels in which the roles apply; none while the user is not known. */
  public ChannelSet channels() {
    return asked ? current().map(UserRecord::channels).orElse(ChannelSet.NONE) : ChannelSet.ALL;
  }

  /** The last login, which may have been revoked since; from any thread. */
  public Optional<Login> login() {
    return login;
  }

  /** Whether the connection had a user, but its password or certificate is no longer valid. */
  public boolean isRevoked() {
    return login.isPresent() && current().isEmpty();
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
    return !users.get().confirmed() && (login.isPresent() || certificate().isPresent());
  }

  /**
   * The user with {@code name} and {@code password}; empty if they are wrong. {@link #become} makes
   * it this connection's user. Fails as {@link CredentialCheck#user(String, Bytes)}.
   */
  public CompletableFuture<Optional<Login>> find(String name, Bytes password) {
    return check.user(name, password, client);
  }

  /** From now on {@code known} uses the connection. */
  public void become(Login known) {
    login = Optional.of(known);
    revoked = false;
    usersVersion = -1;
  }

  /** Forgets name and password. */
  public void forget() {
    login = Optional.empty();
  }

  private Optional<UserRecord> current() {
    Users now = users.get();
    if (login.isEmpty()) {
      certifiedName().flatMap(now::find).map(Login::byCertificate).ifPresent(this::become);
    } else if (!revoked) {
      review(login.get(), now);
    }
    return revoked ? Optional.empty() : login.map(Login::user);
  }

  private void review(Login last, Users now) {
    if (last.password().isEmpty() && certificate().isPresent() && certifiedName().isEmpty()) {
      // The certificate has expired.
      revoked = true;
    } else if (now.version() != usersVersion) {
      Optional<Login> valid = last.in(now).or(() -> byCertificate(last.user(), now));
      revoked = valid.isEmpty();
      login = revoked ? login : valid;
      usersVersion = now.version();
    }
  }

  /** A certificate of the same user takes over from a revoked password. */
  private Optional<Login> byCertificate(UserRecord user, Users now) {
    return certifiedName()
        .filter(user.name()::equals)
        .flatMap(same -> Login.byCertificate(user).in(now));
  }

  private Optional<String> certifiedName() {
    return certificate().flatMap(shown -> shown.userAt(Instant.now()));
  }

  /** Looked up lazily: the handshake is sure to be complete only once a request has arrived. */
  private Optional<ClientCertificate> certificate() {
    if (certificate == null) {
      certificate = session.get().flatMap(ClientCertificate::shown);
    }
    return certificate;
  }
}
