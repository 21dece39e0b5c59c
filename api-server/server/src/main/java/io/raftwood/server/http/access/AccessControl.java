package io.raftwood.server.http.access;

import io.raftwood.cluster.user.Login;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.access.Authentication;
import io.raftwood.server.client.access.BasicCredentials;
import io.raftwood.server.client.access.ClientCertificate;
import io.raftwood.server.client.access.ClientNetwork;
import io.raftwood.server.client.access.CredentialCheck;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.Permission;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestId;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.ServerConnection;
import io.undertow.util.AttachmentKey;
import io.undertow.util.AttachmentList;
import io.undertow.util.HeaderMap;
import io.undertow.util.Headers;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/** Access control for the HTTP endpoints. Thread-safe; never blocks. */
public final class AccessControl {
  private static final CompletableFuture<Reply> ADMITTED = done(Reply.of(Outcome.OK));
  private static final CompletableFuture<Reply> UNAUTHORIZED = done(Reply.of(Outcome.UNAUTHORIZED));
  private static final CompletableFuture<Reply> NOT_READY = done(Reply.of(Outcome.NOT_READY));

  /** Headers that a proxy adds: then the request comes from elsewhere. */
  private static final List<String> FORWARDED =
      List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

  /** The user list at the time a request was admitted. */
  private static final AttachmentKey<Users> ADMITTED_AMONG = AttachmentKey.create(Users.class);

  /** The check of a request's password. */
  private static final AttachmentKey<CompletableFuture<Optional<Login>>> LOGIN =
      AttachmentKey.create(CompletableFuture.class);

  private static final AttachmentKey<Optional<ClientCertificate>> CERTIFICATE =
      AttachmentKey.create(Optional.class);

  /** The databases that a request's handler has required. */
  private static final AttachmentKey<DatabaseSet> REQUIRED =
      AttachmentKey.create(DatabaseSet.class);

  /** What the parts of a request need, beyond the access of its route. */
  private static final AttachmentKey<AttachmentList<Permission>> PARTS =
      AttachmentKey.createList(Permission.class);

  private final Authentication authentication;
  private final boolean on;
  private final Supplier<Users> users;
  private final CredentialCheck check;

  /** Authorizes the users of {@code authentication}. */
  public AccessControl(Authentication authentication) {
    this.authentication = authentication;
    this.on = authentication.on();
    this.users = authentication.users();
    this.check = authentication.check();
  }

  private static CompletableFuture<Reply> done(Reply reply) {
    return CompletableFuture.completedFuture(reply);
  }

  /** Whether this node has confirmed its copy of the meta group since its start. */
  public boolean hasReadMeta() {
    return users.get().confirmed();
  }

  public boolean isOn() {
    return on;
  }

  /**
   * The database of a login such as {@code shop+3}. From then on the request has that of {@code
   * shop}.
   */
  public static Optional<String> takeDatabase(HttpServerExchange exchange) {
    HeaderMap headers = exchange.getRequestHeaders();
    return Optional.ofNullable(headers.getFirst(Headers.AUTHORIZATION))
        .flatMap(BasicCredentials::parse)
        .flatMap(login -> {
          Optional<String> database = login.database();
          database.ifPresent(
              _ -> headers.put(Headers.AUTHORIZATION, login.headerWithoutDatabase()));
          return database;
        });
  }

  /**
   * The verdict: {@link Outcome#OK}, or the reply that refuses. Complete on return unless a
   * password has to be checked the slow way.
   */
  public CompletableFuture<Reply> verdict(
      Permission needed, HttpServerExchange exchange, RequestId id) {
    if (!on || needed.access() == Access.FREE) {
      return ADMITTED;
    }
    String header = exchange.getRequestHeaders().getFirst(Headers.AUTHORIZATION);
    Users now = users.get();
    if (header == null) {
      CompletableFuture<Reply> verdict = withoutPassword(needed, exchange, now);
      if (verdict.join().outcome() == Outcome.OK) {
        note(exchange, now);
      }
      return verdict;
    }
    note(exchange, now);
    CompletableFuture<Optional<Login>> user =
        check.user(header, ClientNetwork.of(exchange.getSourceAddress()));
    if (exchange.getAttachment(LOGIN) == null) {
      exchange.putAttachment(LOGIN, user);
    }
    return user.isDone() && !user.isCompletedExceptionally()
        ? verdict(needed, user.join().map(Login::user), now)
        : user.thenApply(found -> verdictNow(needed, found))
            .exceptionally(failure -> ErrorMapper.reply(failure, id));
  }

  /** The verdict on a part of an admitted request, such as a line of a batch. */
  public CompletableFuture<Reply> verdictOnPart(
      Permission needed, HttpServerExchange exchange, RequestId id) {
    exchange.addToAttachmentList(PARTS, needed);
    return verdict(needed, exchange, id);
  }

  private static void note(HttpServerExchange exchange, Users now) {
    if (exchange.getAttachment(ADMITTED_AMONG) == null) {
      exchange.putAttachment(ADMITTED_AMONG, now);
    }
  }

  /**
   * The rejection, if an admitted request would no longer be admitted. Checks no password, so other
   * clients' wrong passwords cannot delay it.
   */
  public Optional<Reply> revocation(Permission needed, HttpServerExchange exchange) {
    Users then = exchange.getAttachment(ADMITTED_AMONG);
    if (then == null) {
      return Optional.empty();
    }
    boolean byPassword = exchange.getAttachment(LOGIN) != null;
    Users now = users.get();
    Optional<Login> login = login(exchange);
    if (byPassword && now.version() == then.version()) {
      login.ifPresent(check.oldPasswords()::note);
      return Optional.empty();
    }
    Reply verdict =
        byPassword || login.isPresent()
            ? verdictNow(needed, login)
            : withoutPassword(needed, exchange, now).join();
    return verdict.outcome() == Outcome.OK
        ? missingDatabase(exchange, now)
            .map(name -> Reply.of(Outcome.FORBIDDEN, name))
            .or(() -> revokedPart(exchange, login, then))
        : Optional.of(verdict);
  }

  /** A part that was refused from the start has nothing to lose. */
  private Optional<Reply> revokedPart(
      HttpServerExchange exchange, Optional<Login> login, Users then) {
    return exchange.getAttachmentList(PARTS).stream()
        .filter(part -> verdict(part, login.map(Login::user), then).join().outcome() == Outcome.OK)
        .map(part -> verdictNow(part, login))
        .filter(verdict -> verdict.outcome() != Outcome.OK)
        .findFirst();
  }

  /** See {@link io.raftwood.server.http.call.ApiExchange#requireDatabases}. */
  public void requireDatabases(DatabaseSet databases, HttpServerExchange exchange) {
    exchange.putAttachment(REQUIRED, databases);
    Users now = users.get();
    Optional<String> missing = missingDatabase(exchange, now);
    if (missing.isPresent()) {
      throw new RequestRefusedException(
          now.confirmed() ? Outcome.FORBIDDEN : Outcome.NOT_READY, missing.get());
    }
  }

  private Optional<String> missingDatabase(HttpServerExchange exchange, Users now) {
    DatabaseSet required = exchange.getAttachment(REQUIRED);
    if (!on || required == null) {
      return Optional.empty();
    }
    return missingDatabase(
        required.numbers(),
        user(exchange).flatMap(now::find).map(UserRecord::databases).orElse(DatabaseSet.NONE));
  }

  /** The first of {@code required} that is not {@code allowed}, as a refusal names it. */
  private static Optional<String> missingDatabase(List<Integer> required, DatabaseSet allowed) {
    for (int database : required) {
      if (!allowed.contains(database)) {
        return Optional.of("database " + database);
      }
    }
    return Optional.empty();
  }

  /** The verdict, by the user's present rights, on a client that goes on using {@code earlier}. */
  private Reply verdictNow(Permission needed, Optional<Login> earlier) {
    Users now = users.get();
    Optional<Login> valid = earlier.flatMap(login -> login.in(now));
    valid.ifPresent(check.oldPasswords()::note);
    return verdict(needed, valid.map(Login::user), now).join();
  }

  /** The login with which a request was admitted; empty if the request is anonymous. */
  public Optional<Login> login(HttpServerExchange exchange) {
    CompletableFuture<Optional<Login>> checked = exchange.getAttachment(LOGIN);
    if (checked != null) {
      return checked.isDone() && !checked.isCompletedExceptionally()
          ? checked.join()
          : Optional.empty();
    }
    return Optional.ofNullable(exchange.getAttachment(ADMITTED_AMONG))
        .flatMap(then -> user(exchange).flatMap(then::find))
        .map(Login::byCertificate);
  }

  private static CompletableFuture<Reply> withoutPassword(
      Permission needed, HttpServerExchange exchange, Users now) {
    Optional<ClientCertificate> shown = certificate(exchange);
    if (shown.isPresent()) {
      // A certificate of no known user gets no access, not even to create the first user.
      return verdict(needed, shown.get().userAt(Instant.now()).flatMap(now::find), now);
    }
    // The meta group refuses a first user if it has one that this node does not know.
    boolean first = needed.access() == Access.FIRST_USER && now.list().isEmpty();
    return first && fromThisMachine(exchange) ? ADMITTED : UNAUTHORIZED;
  }

  private static CompletableFuture<Reply> verdict(
      Permission needed, Optional<UserRecord> user, Users now) {
    Optional<String> missing =
        user.flatMap(known ->
            needed
                .access()
                .missing(known)
                .map(Role::token)
                .or(() -> missingDatabase(needed.databases(), known.databases())));
    if (user.isPresent() && missing.isEmpty()) {
      return ADMITTED;
    }
    if (!now.confirmed()) {
      return NOT_READY;
    }
    return user.isEmpty() ? UNAUTHORIZED : done(Reply.of(Outcome.FORBIDDEN, missing.get()));
  }

  /** The user name of an admitted request; empty if the request is anonymous. */
  public Optional<String> user(HttpServerExchange exchange) {
    String header = exchange.getRequestHeaders().getFirst(Headers.AUTHORIZATION);
    if (!on) {
      return Optional.empty();
    }
    return header == null
        ? certificate(exchange).flatMap(shown -> shown.userAt(Instant.now()))
        : BasicCredentials.parse(header).map(BasicCredentials::name);
  }

  /** The user that a request claims to be, as a log may show it; empty without credentials. */
  public Optional<String> claimedUser(HttpServerExchange exchange) {
    String name = user(exchange).orElse("");
    return exchange.getRequestHeaders().contains(Headers.AUTHORIZATION)
        ? Optional.of(authentication.loggable(name))
        : certificate(exchange).map(_ -> name);
  }

  /** The client certificate, parsed once for each connection. */
  private static Optional<ClientCertificate> certificate(HttpServerExchange exchange) {
    ServerConnection connection = exchange.getConnection();
    SSLSession session = connection.getSslSession();
    if (session == null) {
      return Optional.empty();
    }
    Optional<ClientCertificate> known = connection.getAttachment(CERTIFICATE);
    if (known == null) {
      known = ClientCertificate.shown(session);
      connection.putAttachment(CERTIFICATE, known);
    }
    return known;
  }

  private static boolean fromThisMachine(HttpServerExchange exchange) {
    HeaderMap headers = exchange.getRequestHeaders();
    return isOwn(
            exchange.getSourceAddress().getAddress(), exchange.getDestinationAddress().getAddress())
        && FORWARDED.stream().noneMatch(headers::contains);
  }

  /**
   * Whether {@code source} is this machine. A local client that connects to the node's network
   * address has that address as its source, not loopback.
   */
  static boolean isOwn(InetAddress source, InetAddress reached) {
    return source.isLoopbackAddress() || source.equals(reached);
  }
}
