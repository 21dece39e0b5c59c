package io.raftwood.server.http.admin;

import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.access.Authentication;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.UserRights;
import io.raftwood.server.response.WhoAmIResponse;
import java.util.List;
import java.util.Optional;

/** {@code whoami}: the caller's name, roles and databases. Runs on I/O threads. */
public final class WhoAmIHandler {
  private static final UserRights ALL =
      new UserRights(
          Role.FULL.stream().sorted().map(Role::token).toList(),
          Optional.empty(),
          Optional.empty());

  private final Authentication authentication;

  public WhoAmIHandler(Authentication authentication) {
    this.authentication = authentication;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "whoami", OutcomeGroup.SERVICE, this::respond).with(Access.USER));
  }

  private void respond(ApiExchange call) {
    Optional<UserRecord> user = call.user().flatMap(authentication.users().get()::find);
    call.respond(
        authentication.on() && user.isEmpty() ? Reply.of(Outcome.UNAUTHORIZED) : reply(user));
  }

  private Reply reply(Optional<UserRecord> user) {
    return AdminHandler.compactJson(
        new WhoAmIResponse(
            authentication.on(),
            user.map(UserRecord::name),
            user.map(UserHandler::rights).orElse(ALL)));
  }
}
