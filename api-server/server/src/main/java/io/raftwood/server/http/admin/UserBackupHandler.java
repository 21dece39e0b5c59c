package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResult.UserRefusal;
import io.raftwood.cluster.command.UsersCommand.PutUser;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.UserResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * {@code admin/backup/users} and {@code admin/restore/users}: the users of a backup. Runs on I/O
 * threads.
 */
public record UserBackupHandler(ClusterAdmin admin) {
  public List<Route> routes() {
    return List.of(
        Route.only("GET", "admin/backup/users", OutcomeGroup.ADMIN, call -> save(call, false))
            .with(Access.BACKUP),
        // Counts as a change, so that the audit log shows who has got the hashes.
        Route.only("POST", "admin/backup/passwords", OutcomeGroup.ADMIN, call -> save(call, true))
            .with(Access.BACKUP),
        new Route(
            "/admin/restore/users",
            "admin/restore/users",
            OutcomeGroup.ADMIN,
            true,
            "POST",
            this::restore));
  }

  private void save(ApiExchange call, boolean withPasswords) {
    Users users = admin.users();
    if (!users.confirmed()) {
      call.respond(Reply.of(Outcome.NOT_READY));
    } else if (withPasswords) {
      call.respond(Reply.body(Outcome.OK, users.encode(), "application/octet-stream"));
    } else {
      call.respond(
          AdminHandler.json(
              users.list().stream()
                  .map(user ->
                      new UserResponse(user.name(), UserHandler.rights(user), Optional.empty()))
                  .toList()));
    }
  }

  /** Adds the users that the cluster lacks, and so can be repeated. The first must be an admin. */
  private void restore(ApiExchange call) {
    CompletableFuture<ClusterResult> last =
        CompletableFuture.completedFuture(new ClusterResult.Accepted(0, false));
    List<PutUser> commands =
        saved(call).list().stream()
            .sorted(Comparator.comparing(user -> !user.may(Role.ADMIN)))
            .flatMap(this::commands)
            .toList();
    for (PutUser command : commands) {
      last =
          last.thenCompose(before ->
              isDone(before)
                  ? admin.propose(command, call.deadline())
                  : CompletableFuture.completedFuture(before));
    }
    call.respondWhen(
        last, result -> isDone(result) ? Reply.of(Outcome.OK) : UserHandler.reply(result));
  }

  private static boolean isDone(ClusterResult result) {
    return result instanceof ClusterResult.Accepted
        || result.equals(new ClusterResult.UserRefused(UserRefusal.EXISTS));
  }

  private static Users saved(ApiExchange call) {
    try {
      Users users = Users.decode(call.body());
      if (users.list().size() > Users.COUNT_MAX) {
        throw new RequestRefusedException(Outcome.TOO_LONG, "body");
      }
      return users;
    } catch (MalformedBytesException _) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "body");
    }
  }

  /** A user in a rotation gets its old password first. */
  private Stream<PutUser> commands(UserRecord user) {
    PasswordHash first = user.oldPassword().orElse(user.password());
    Optional<UserRecord> present = admin.users().find(user.name());
    boolean rotates =
        user.oldPassword().isPresent()
            && present.map(UserRecord::password).orElse(first).equals(first);
    return Stream.concat(
        present.isEmpty() ? Stream.of(put(UserRule.NEW, user, first)) : Stream.empty(),
        rotates ? Stream.of(put(UserRule.ROTATE, user, user.password())) : Stream.empty());
  }

  private static PutUser put(UserRule rule, UserRecord user, PasswordHash password) {
    return new PutUser(
        rule,
        user.name(),
        user.roles(),
        password,
        Optional.of(user.databases()),
        Optional.of(user.channels()).filter(ChannelSet::isGranted));
  }
}
