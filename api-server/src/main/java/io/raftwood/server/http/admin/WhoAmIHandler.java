package io.raftwood.server.http.admin;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code whoami}: the caller's name and roles. Runs on I/O threads. */
public final class WhoAmIHandler {
  private static final String JSON_TYPE = "application/json";
  private static final List<Access> ROLES = List.of(Access.READ, Access.WRITE, Access.ADMIN);

  private final boolean authentication;

  /** Says whether passwords are asked for. */
  public WhoAmIHandler(boolean authentication) {
    this.authentication = authentication;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "whoami", OutcomeGroup.SERVICE, this::respond).with(Access.USER));
  }

  private void respond(ApiExchange call) {
    CompletableFuture<List<String>> roles = CompletableFuture.completedFuture(new ArrayList<>());
    for (Access role : ROLES) {
      roles =
          roles.thenCombine(
              call.verdict(role),
              (found, verdict) -> {
                if (verdict.outcome() == Outcome.OK) {
                  found.add(role.name().toLowerCase(Locale.ROOT));
                }
                return found;
              });
    }
    call.respondWhen(roles, found -> reply(call, found));
  }

  private Reply reply(ApiExchange call, List<String> roles) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("authentication", authentication);
    call.user().ifPresent(name -> fields.put("user", name));
    fields.put("roles", roles);
    return Reply.body(
        Outcome.OK, Bytes.wrap(JSON.toJSONBytes(fields)).concat(Bytes.utf8("\n")), JSON_TYPE);
  }
}
