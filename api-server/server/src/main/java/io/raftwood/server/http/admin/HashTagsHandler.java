package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.SlotRules;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.Sharding;
import io.raftwood.raft.SlotRule;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code admin/hash-tags}: shows and switches the use of hash tags. Runs on I/O threads. */
public record HashTagsHandler(ClusterAdmin admin) {
  public List<Route> routes() {
    return List.of(
        Route.only("GET", "admin/hash-tags", OutcomeGroup.ADMIN, call -> call.respond(status())),
        change("admin/hash-tags/on", SlotRule.HASH_TAGS),
        change("admin/hash-tags/off", SlotRule.WHOLE_NAME));
  }

  private Route change(String path, SlotRule rule) {
    return Route.only(
        "POST",
        path,
        OutcomeGroup.ADMIN,
        call ->
            call.respondWhen(
                new SlotRules(admin).begin(rule, call.deadline()),
                refusal ->
                    refusal
                        .map(why -> Reply.of(Outcome.CHANGE_REFUSED, why))
                        .orElseGet(this::status)));
  }

  private Reply status() {
    return admin.clusterMap().map(map -> json(map.sharding())).orElse(Reply.of(Outcome.NOT_READY));
  }

  private static Reply json(Sharding sharding) {

    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("enabled", sharding.rule().hashTags());
    fields.putAll(progress(sharding.ruleChange(), false));
    return AdminHandler.json(fields);
  }

  /** How far the last change of the pins has come, or that of the hash tags. */
  static Map<String, Object> progress(RuleChange change, boolean ofPins) {
    boolean meant = change.pins().isPresent() == ofPins;
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("changing", meant && change.isInProgress());
    fields.put("version", change.version());
    if (meant && !change.obstacle().isEmpty()) {
      fields.put("obstacle", change.obstacle());
    }
    return fields;
  }
}
