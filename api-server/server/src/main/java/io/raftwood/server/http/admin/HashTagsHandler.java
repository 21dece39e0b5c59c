package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.SlotRules;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.Sharding;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.HashTagsResponse;
import io.raftwood.server.response.RuleProgress;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** {@code admin/hash-tags}: shows and switches the use of hash tags. Runs on I/O threads. */
public record HashTagsHandler(ClusterAdmin admin) {
  public List<Route> routes() {
    SlotRules rules = new SlotRules(admin);
    return List.of(
        Route.only("GET", "admin/hash-tags", OutcomeGroup.ADMIN, call -> call.respond(status())),
        change("admin/hash-tags/on", call -> rules.begin(SlotRule.HASH_TAGS, call.deadline())),
        change(
            "admin/hash-tags/off",
            call -> rules.dropTags(ChangeHandler.force(call), call.deadline())));
  }

  private Route change(
      String path, Function<ApiExchange, CompletableFuture<Optional<String>>> begin) {
    return Route.only(
        "POST",
        path,
        OutcomeGroup.ADMIN,
        call ->
            call.respondWhen(
                GrowthHandler.orRefusal(
                    begin.apply(call).thenApply(this::reply), Outcome.CHANGE_REFUSED),
                reply -> reply));
  }

  private Reply reply(Optional<String> refusal) {
    return refusal.map(why -> Reply.of(Outcome.CHANGE_REFUSED, why)).orElseGet(this::status);
  }

  private Reply status() {
    return admin.clusterMap().map(map -> json(map.sharding())).orElse(Reply.of(Outcome.NOT_READY));
  }

  private static Reply json(Sharding sharding) {
    return AdminHandler.json(
        new HashTagsResponse(sharding.rule().hashTags(), progress(sharding.ruleChange(), false)));
  }

  /** How far the last change of the pins has come, or that of the hash tags. */
  static RuleProgress progress(RuleChange change, boolean ofPins) {
    boolean meant = change.pins().isPresent() == ofPins;
    return new RuleProgress(
        meant && change.isInProgress(),
        change.version(),
        Optional.of(change.obstacle()).filter(why -> meant && !why.isEmpty()));
  }
}
