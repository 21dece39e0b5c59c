package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResult.UserRefusal;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserChange;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.access.OldPasswords;
import io.raftwood.server.client.access.PasswordUse;
import io.raftwood.server.client.access.PasswordWork;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.PercentCode;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.UserResponse;
import io.raftwood.server.response.UserRights;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * {@code admin/users}: user management. A password comes as a request's body and is hashed on
 * {@link PasswordWork}; neither it nor its hash is returned here. Runs on I/O threads.
 */
public final class UserHandler {
  private static final String DATABASES = "databases";
  private static final String CHANNELS = "channels";

  private final ClusterAdmin admin;
  private final PasswordWork work;
  private final AccessSettings settings;
  private final OldPasswords old;
  private final Optional<SetupToken> setup;
  private final SecureRandom random = new SecureRandom();

  /** Asks {@code admin}; passwords are hashed by {@code work}. */
  public UserHandler(
      ClusterAdmin admin, PasswordWork work, AccessSettings settings, OldPasswords old) {
    this.admin = admin;
    this.work = work;
    this.settings = settings;
    this.old = old;
    this.setup = settings.setupDirectory().map(SetupToken::new);
  }

  public List<Route> routes() {
    Access first = setup.isEmpty() ? Access.ADMIN : Access.FIRST_USER;
    return List.of(
        Route.only("GET", "admin/users", OutcomeGroup.ADMIN, this::list).with(first),
        new Route(
                "/admin/users/put", "admin/users/put", OutcomeGroup.ADMIN, true, "POST", this::put)
            .with(first),
        Route.only("POST", "admin/users/confine", OutcomeGroup.ADMIN, this::confine),
        Route.only(
            "POST", "admin/users/drop-old-password", OutcomeGroup.ADMIN, this::dropOldPassword),
        Route.only("POST", "admin/users/remove", OutcomeGroup.ADMIN, this::remove));
  }

  private void list(ApiExchange call) {
    Users known = admin.users();
    if (settings.authentication() && known.list().isEmpty() && !known.confirmed()) {
      call.respond(Reply.of(Outcome.NOT_READY));
    } else {
      call.respondWhen(old.useOf(known.oldPasswords()), uses -> listing(known, uses.iterator()));
    }
  }

  private static Reply listing(Users known, Iterator<PasswordUse> uses) {
    List<UserResponse> users = new ArrayList<>();
    for (UserRecord user : known.list()) {
      users.add(
          new UserResponse(
              user.name(), rights(user), user.oldPassword().map(hash -> shown(uses.next()))));
    }
    return AdminHandler.json(users);
  }

  private static UserResponse.OldPassword shown(PasswordUse use) {
    return new UserResponse.OldPassword(use.connections(), use.idleSeconds(), use.unreachable());
  }

  static UserRights rights(UserRecord user) {
    return new UserRights(
        user.roles().stream().map(Role::token).toList(),
        Optional.of(user.databases()).filter(some -> !some.isAll()).map(DatabaseSet::numbers),
        Optional.of(user.channels()).filter(ChannelSet::isGranted).map(ChannelSet::texts));
  }

  private void put(ApiExchange call) {
    String name = name(call);
    UserRule rule = rule(call);
    if (rule != UserRule.ROTATE) {
      Guard.KEEP_OLD.refuseMisspelled(call.query().names());
    }
    boolean keepsRoles = rule == UserRule.PASSWORD || rule == UserRule.ROTATE;
    Set<Role> roles = keepsRoles ? Role.FULL : roles(call);
    Optional<DatabaseSet> databases = databases(call);
    Optional<ChannelSet> channels = channels(call);
    Bytes password = call.body();
    if (password.isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "body");
    }
    if (password.length() > PasswordHash.PASSWORD_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "body");
    }
    Optional<SetupToken> needed = setup.filter(_ -> isAnonymous(call));
    Optional<String> token = call.query().first("token");
    call.respondWhen(
        work.submit(
                () -> {
                  needed.ifPresent(secret -> secret.redeem(token));
                  return hash(name, rule, password);
                })
            .thenCompose(hash ->
                admin.propose(
                    new UsersCommand.PutUser(rule, name, roles, hash, databases, channels),
                    call.deadline())),
        UserHandler::reply);
  }

  /**
   * Logins last as long as their hash. So an unchanged password keeps it, except under the rule
   * that is meant to revoke them.
   */
  private PasswordHash hash(String name, UserRule rule, Bytes password) {
    return admin
        .users()
        .find(name)
        .filter(user -> rule == UserRule.ANY || rule == UserRule.ROTATE)
        .map(UserRecord::password)
        .filter(present -> present.matches(password))
        .orElseGet(() -> PasswordHash.of(password, settings.iterations(), salt()));
  }

  private void confine(ApiExchange call) {
    String name = name(call);
    Optional<Set<Role>> roles =
        call.query().mentions("roles") ? Optional.of(roles(call)) : Optional.empty();
    UserChange change = new UserChange(roles, databases(call), channels(call), false);
    if (roles.isEmpty() && change.databases().isEmpty() && change.channels().isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, DATABASES);
    }
    propose(call, new UsersCommand.ChangeUser(name, change));
  }

  private void dropOldPassword(ApiExchange call) {
    propose(call, new UsersCommand.ChangeUser(name(call), UserChange.DROP_OLD_PASSWORD));
  }

  private void propose(ApiExchange call, ClusterCommand command) {
    call.respondWhen(admin.propose(command, call.deadline()), UserHandler::reply);
  }

  private static Optional<DatabaseSet> databases(ApiExchange call) {
    return limit(call, DATABASES, Guard.DATABASES, DatabaseSet::parse);
  }

  private static Optional<ChannelSet> channels(ApiExchange call) {
    return limit(call, CHANNELS, Guard.CHANNELS, ChannelSet::parse);
  }

  /** A parameter that is misspelled or empty must not give a user all databases or channels. */
  private static <T> Optional<T> limit(
      ApiExchange call, String name, Guard guard, Function<String, Optional<T>> parser) {
    if (!call.query().mentions(name)) {
      guard.refuseMisspelled(call.query().names());
      return Optional.empty();
    }
    Optional<T> limit =
        call.query().first(name).flatMap(PercentCode::decode).map(Bytes::toUtf8).flatMap(parser);
    if (limit.isEmpty() || call.query().repeats(name)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
    }
    return limit;
  }

  private Bytes salt() {
    byte[] salt = new byte[PasswordHash.SALT_BYTES];
    random.nextBytes(salt);
    return Bytes.wrap(salt);
  }

  private void remove(ApiExchange call) {
    propose(call, new UsersCommand.RemoveUser(name(call)));
  }

  private static String name(ApiExchange call) {
    String name = required(call, "name");
    if (!UserRecord.isName(name)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "name");
    }
    return name;
  }

  /**
   * An anonymous client may only create the first user, whatever this node knows of users: its list
   * may be stale.
   */
  private UserRule rule(ApiExchange call) {
    if (isAnonymous(call)) {
      return UserRule.FIRST;
    }
    String text = call.query().first("rule").orElse("new");
    for (UserRule rule : UserRule.values()) {
      if (rule.name().toLowerCase(Locale.ROOT).equals(text)) {
        return rule;
      }
    }
    throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "rule");
  }

  private boolean isAnonymous(ApiExchange call) {
    return settings.authentication() && call.user().isEmpty();
  }

  private static Set<Role> roles(ApiExchange call) {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    for (String token : required(call, "roles").split(",", -1)) {
      roles.add(
          Role.of(token)
              .orElseThrow(
                  () -> new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "roles")));
    }
    return roles;
  }

  private static String required(ApiExchange call, String name) {
    return call.query()
        .first(name)
        .filter(text -> !text.isEmpty())
        .orElseThrow(() -> new RequestRefusedException(Outcome.MISSING_PARAMETER, name));
  }

  static Reply reply(ClusterResult result) {
    if (result instanceof ClusterResult.UserRefused refused) {
      return Reply.of(outcome(refused.reason()));
    }
    return Reply.of(result instanceof ClusterResult.Accepted ? Outcome.OK : Outcome.NOT_READY);
  }

  private static Outcome outcome(UserRefusal reason) {
    switch (reason) {
      case EXISTS:
        return Outcome.USER_EXISTS;
      case ABSENT:
        return Outcome.NO_SUCH_USER;
      case NOT_FIRST:
        return Outcome.UNAUTHORIZED;
      case FIRST_NOT_ADMIN:
        return Outcome.FIRST_NOT_ADMIN;
      case CONFINED_ADMIN:
        return Outcome.CONFINED_ADMIN;
      case HAS_OLD_PASSWORD:
        return Outcome.HAS_OLD_PASSWORD;
      case LAST_ADMIN:
        return Outcome.LAST_ADMIN;
      default:
        return Outcome.TOO_MANY_USERS;
    }
  }
}
