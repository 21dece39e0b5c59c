package io.raftwood.server.http.admin;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.access.Authentication;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code whoami}: the caller's name, roles and databases. Runs on I/O threads. */
public final class WhoAmIHandler {
  private static final String JSON_TYPE = "application/json";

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
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("authentication", authentication.on());
    if (user.isPresent()) {
      fields.put("user", user.get().name());
      UserHandler.putRights(user.get(), fields);
    } else {
      fields.put("roles", Stream.of(Role.values()).map(Role::token).toList());
    }
    return Reply.body(
        Outcome.OK, Bytes.wrap(JSON.toJSONBytes(fields)).concat(Bytes.utf8("\n")), JSON_TYPE);
  }
}
