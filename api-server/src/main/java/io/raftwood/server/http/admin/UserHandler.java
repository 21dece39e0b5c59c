package io.raftwood.server.http.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONWriter;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterCommand.UserRule;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResult.UserRefusal;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.DatabaseSet;
import io.raftwood.level.Feature;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.access.PasswordWork;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code admin/users}: user management. A password comes as a request's body and is hashed on
 * {@link PasswordWork}; neither it nor its hash is ever returned. Runs on I/O threads.
 */
public final class UserHandler {
  private static final String JSON_TYPE = "application/json";
  private static final String DATABASES = "databases";

  private final ClusterAdmin admin;
  private final PasswordWork work;
  private final AccessSettings settings;
  private final SecureRandom random = new SecureRandom();

  /** Asks {@code admin}; passwords are hashed by {@code work}. */
  public UserHandler(ClusterAdmin admin, PasswordWork work, AccessSettings settings) {
    this.admin = admin;
    this.work = work;
    this.settings = settings;
  }

  public List<Route> routes() {
    Access first = settings.firstUserConfigured() ? Access.ADMIN : Access.FIRST_USER;
    return List.of(
        Route.only("GET", "admin/users", OutcomeGroup.ADMIN, call -> call.respond(list()))
            .with(first),
        new Route(
                "/admin/users/put", "admin/users/put", OutcomeGroup.ADMIN, true, "POST", this::put)
            .with(first),
        Route.only("POST", "admin/users/confine", OutcomeGroup.ADMIN, this::confine),
        Route.only("POST", "admin/users/remove", OutcomeGroup.ADMIN, this::remove));
  }

  private Reply list() {
    Users known = admin.users();
    if (settings.authentication() && known.list().isEmpty() && !known.confirmed()) {
      return Reply.of(Outcome.NOT_READY);
    }
    List<Map<String, Object>> users = known.list().stream().map(UserHandler::shown).toList();
    byte[] text = JSON.toJSONBytes(users, JSONWriter.Feature.PrettyFormat);
    return Reply.body(Outcome.OK, Bytes.wrap(text).concat(Bytes.utf8("\n")), JSON_TYPE);
  }

  private static Map<String, Object> shown(UserRecord user) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", user.name());
    putRights(user, fields);
    return fields;
  }

  /** Adds the roles, and the databases unless the user has all. */
  static void putRights(UserRecord user, Map<String, Object> fields) {
    fields.put("roles", user.roles().stream().map(Role::token).toList());
    if (!user.databases().isAll()) {
      fields.put(DATABASES, user.databases().numbers());
    }
  }

  private void put(ApiExchange call) {
    String name = name(call);
    UserRule rule = rule(call);
    Set<Role> roles = roles(call, rule);
    Optional<DatabaseSet> databases = databases(call);
    Bytes password = call.body();
    if (password.isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "body");
    }
    if (password.length() > PasswordHash.PASSWORD_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "body");
    }
    call.respondWhen(
        work.submit(() -> PasswordHash.of(password, settings.iterations(), salt()))
            .thenCompose(
                hash ->
                    admin.propose(
                        new ClusterCommand.PutUser(rule, name, roles, hash, databases),
                        call.deadline())),
        UserHandler::reply);
  }

  private void confine(ApiExchange call) {
    String name = name(call);
    DatabaseSet databases =
        databases(call)
            .orElseThrow(() -> new RequestRefusedException(Outcome.MISSING_PARAMETER, DATABASES));
    call.respondWhen(
        admin.propose(new ClusterCommand.ConfineUser(name, databases), call.deadline()),
        UserHandler::reply);
  }

  /** A parameter that is misspelled or empty must not give a user all databases. */
  private Optional<DatabaseSet> databases(ApiExchange call) {
    if (!call.query().mentions(DATABASES)) {
      Guard.DATABASES.refuseMisspelled(call.query().names());
      return Optional.empty();
    }
    Optional<DatabaseSet> databases =
        call.query()
            .first(DATABASES)
            .map(text -> text.replaceAll("%2[cC]", ","))
            .flatMap(DatabaseSet::parse);
    if (databases.isEmpty() || call.query().repeats(DATABASES)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, DATABASES);
    }
    if (!Feature.CONFINED_USERS.isEnabledAt(admin.levels().level())) {
      throw new LevelTooLowException(
          "a user's databases need feature level %d; 'raftwood admin level' says what is missing"
              .formatted(Feature.CONFINED_USERS.level()));
    }
    return databases;
  }

  private Bytes salt() {
    byte[] salt = new byte[PasswordHash.SALT_BYTES];
    random.nextBytes(salt);
    return Bytes.wrap(salt);
  }

  private void remove(ApiExchange call) {
    call.respondWhen(
        admin.propose(new ClusterCommand.RemoveUser(name(call)), call.deadline()),
        UserHandler::reply);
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
    if (settings.authentication() && call.user().isEmpty()) {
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

  private static Set<Role> roles(ApiExchange call, UserRule rule) {
    if (rule == UserRule.PASSWORD) {
      return EnumSet.allOf(Role.class);
    }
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

  private static Reply reply(ClusterResult result) {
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
      case LAST_ADMIN:
        return Outcome.LAST_ADMIN;
      default:
        return Outcome.TOO_MANY_USERS;
    }
  }
}
