package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.SlotRules;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.DatabaseUsage;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.kv.size.ClusterHoldings;
import io.raftwood.kv.size.Holdings;
import io.raftwood.raft.Deadline;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.DatabasesResponse;
import io.raftwood.server.response.DatabasesResponse.Database;
import io.raftwood.server.response.DatabasesResponse.Part;
import io.raftwood.slot.Slot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code admin/databases}: lists, limits, pins and unpins Redis databases. Runs on I/O threads. */
public record DatabasesHandler(ClusterAdmin admin) {
  public List<Route> routes() {
    return List.of(
        route("GET", "", call -> status()).with(Access.BACKUP),
        route("POST", "/limit", this::limit),
        route("POST", "/pin", this::pin),
        route("POST", "/unpin", this::unpin));
  }

  private Route route(
      String method, String path, Function<ApiExchange, CompletableFuture<Reply>> request) {
    return Route.only(
        method,
        "admin/databases" + path,
        OutcomeGroup.ADMIN,
        call ->
            call.respondWhen(
                GrowthHandler.orRefusal(request.apply(call), Outcome.CHANGE_REFUSED),
                reply -> reply));
  }

  private CompletableFuture<Reply> limit(ApiExchange call) {
    int database = (int) AdminParameters.number(call, "database", KvLimits.DATABASES - 1);
    return admin
        .limits()
        .set(database, limitOf(call), ChangeHandler.force(call), call.deadline())
        .thenCompose(done -> status());
  }

  /** The policy has no default: a change of the size must not change it unnoticed. */
  private static DatabaseLimit limitOf(ApiExchange call) {
    long bytes =
        AdminParameters.required(call, "limit").equals("none")
            ? 0
            : AdminParameters.number(call, "limit", DatabaseLimit.BYTES_MAX);
    if (bytes == 0 && !call.query().mentions("policy")) {
      return DatabaseLimit.NONE;
    }
    return EvictionPolicy.of(AdminParameters.required(call, "policy"))
        .filter(policy -> bytes > 0 || policy == EvictionPolicy.NOEVICTION)
        .map(policy -> new DatabaseLimit(bytes, policy))
        .orElseThrow(() -> new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "policy"));
  }

  private CompletableFuture<Reply> pin(ApiExchange call) {
    int database = database(call);
    Optional<String> group =
        call.query().mentions("group")
            ? Optional.of(AdminParameters.required(call, "group"))
            : Optional.empty();
    boolean exact = call.query().mentions("slot");
    if (exact && group.isPresent()) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "slot");
    }
    CompletableFuture<Integer> chosen =
        exact
            ? CompletableFuture.completedFuture(
                (int) AdminParameters.number(call, "slot", Slot.COUNT - 1))
            : admin.growth().census().thenApply(census -> census.slotFor(database, group));
    return change(
        call,
        chosen.thenApply(slot -> new ShardingCommand.SetPins(Map.of(database, slot), Set.of())));
  }

  private CompletableFuture<Reply> unpin(ApiExchange call) {
    return change(
        call,
        CompletableFuture.completedFuture(
            new ShardingCommand.SetPins(Map.of(), Set.of(database(call)))));
  }

  private static int database(ApiExchange call) {
    int database = (int) AdminParameters.number(call, "database", KvLimits.DATABASES - 1);
    if (database == 0) {
      throw new RequestRefusedException(
          Outcome.CHANGE_REFUSED,
          "database 0 shares its slots with the hustdb API and cannot be pinned: use one of 1 to 15");
    }
    return database;
  }

  private CompletableFuture<Reply> change(
      ApiExchange call, CompletableFuture<ShardingCommand.SetPins> planned) {
    boolean force = ChangeHandler.force(call);
    Deadline deadline = call.deadline();
    return planned
        .thenCompose(pins -> new SlotRules(admin).begin(pins, force, deadline))
        .thenCompose(refusal ->
            refusal.isPresent()
                ? CompletableFuture.completedFuture(Reply.of(Outcome.CHANGE_REFUSED, refusal.get()))
                : status());
  }

  private CompletableFuture<Reply> status() {
    CompletableFuture<Census> census = admin.growth().census().thenApply(admin.limits()::refine);
    CompletableFuture<List<DatabaseLimit>> limits = admin.limits().all();
    return admin
        .limits()
        .holdings()
        .thenCompose(held -> census.thenCombine(limits, (taken, all) -> json(taken, all, held)));
  }

  private static Reply json(
      Census census, List<DatabaseLimit> limits, Optional<ClusterHoldings.Totals> held) {
    return AdminHandler.json(
        new DatabasesResponse(
            IntStream.range(0, KvLimits.DATABASES)
                .filter(database ->
                    database == 0
                        || limits.get(database).isSet()
                        || !census.of(database).isEmpty()
                        || census.homeOf(database).isPresent())
                .mapToObj(database ->
                    listed(
                        census,
                        database,
                        limits.get(database),
                        held.map(all -> all.databases().get(database))))
                .toList(),
            Stream.concat(
                    census.unavailable().stream(),
                    held.stream().flatMap(all -> all.unavailable().stream()))
                .distinct()
                .toList(),
            HashTagsHandler.progress(census.map().sharding().ruleChange(), true)));
  }

  private static Database listed(
      Census census, int database, DatabaseLimit limit, Optional<Holdings> held) {
    List<DatabaseUsage> parts = census.of(database);
    OptionalInt pin = census.map().sharding().rule().pinOf(database);
    return new Database(
        database,
        parts.stream().mapToLong(DatabaseUsage::keys).sum(),
        parts.stream().mapToLong(DatabaseUsage::bytes).sum(),
        limit.bytes(),
        limit.policy().token(),
        pin.isPresent(),
        pin.stream().boxed().findAny(),
        census.homeOf(database).map(group -> group.name()),
        parts.stream().map(part -> new Part(part.group(), part.keys(), part.bytes())).toList(),
        held.map(Holdings::tables)
            .map(sum ->
                new DatabasesResponse.Tables(
                    sum.items(), sum.bytes(), sum.estimated(), sum.incomplete())),
        held.map(Holdings::trees)
            .map(sum ->
                new DatabasesResponse.Trees(
                    sum.count(), sum.items(), sum.bytes(), sum.estimated(), sum.incomplete())));
  }
}
