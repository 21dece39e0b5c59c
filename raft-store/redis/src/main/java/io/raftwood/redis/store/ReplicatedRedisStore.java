package io.raftwood.redis.store;

import io.raftwood.kv.KvGroups;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SendAloneException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;

/**
 * The store of Redis' clients over replicated groups. It chooses the groups of a command; {@link
 * WriteAdmission} and {@link CommandSender} take it from there.
 */
public final class ReplicatedRedisStore implements GroupStore {

  private final GroupClient client;
  private final KvGroups groups;
  private final StorePolicy policy;
  private final Flushes flushes;
  private final LibrarySpread libraries;

  private final BooleanSupplier mayLackPins;
  private final WriteAdmission admission;

  /**
   * A store that reaches groups through {@code client}.
   *
   * @param groups which slots belong together, and listings
   * @param mayClear the databases in which {@link RedisListing.Clear} is executed
   */
  public ReplicatedRedisStore(GroupClient client, KvGroups groups, IntPredicate mayClear) {
    this(client, groups, StorePolicy.flushing(mayClear));
  }

  /** A store whose {@code groups} know every pin. */
  public ReplicatedRedisStore(GroupClient client, KvGroups groups, StorePolicy policy) {
    this(client, groups, policy, () -> false, new LimitGate());
  }

  /**
   * A store for a node's Redis clients.
   *
   * @param mayLackPins whether {@code groups} may be older than a pin, as after a crash
   */
  public ReplicatedRedisStore(
      GroupClient client,
      KvGroups groups,
      StorePolicy policy,
      BooleanSupplier mayLackPins,
      LimitGate limits) {
    this.mayLackPins = mayLackPins;
    this.policy = policy;

    this.client = client;
    this.groups = groups;
    this.flushes = new Flushes(client, groups, policy.mayFlush());
    this.libraries = new LibrarySpread(client, groups);
    CommandSender sender = new CommandSender(client, new TransactionSteps(policy), flushes);
    this.admission = new WriteAdmission(sender, limits, this::route);
  }

  @Override
  public CompletableFuture<Replicated<RedisReply>> execute(
      RedisCommand command, RequestOptions options) {
    if (command instanceof RedisListing listing) {
      return list(listing, options, bytes -> {});
    }
    return LargeDelete.is(command)
            && options.bundle().isEmpty()
            && options.idempotencyKey().isEmpty()
        ? new LargeDelete(command, options, this::route).run()
        : route(command, options);
  }

  private CompletableFuture<Replicated<RedisReply>> route(
      RedisCommand command, RequestOptions options) {
    RedisCommand plain = InDatabase.unwrap(command);
    if ((plain instanceof RedisWrite || plain instanceof RedisRead)
        && RedisTransaction.keys(plain).size() == 1) {
      // One key has a slot, whatever the groups are, and a record does not carry their bounds.
      return admission.send(command, Footprint.of(command), SlotRange.ALL, options);
    }
    if (command.has(CommandFlag.CHANGES_LIBRARIES)) {
      return libraries.after(
          groups.replanning(options.alone(), planned -> sendToFirst(command, planned)), options);
    }
    if (command.has(CommandFlag.ALL_GROUPS)) {
      return groups.replanning(options.alone(), planned -> sendToAll(command, planned));
    }
    return sendByKeys(command, options);
  }

  private CompletableFuture<Replicated<RedisReply>> sendByKeys(
      RedisCommand command, RequestOptions options) {
    KeyRoute route = new KeyRoute(groups, command);
    if (route.slots().isEmpty()) {
      return route.groupCount() == 0 ? withoutMap() : divide(command, route, options);
    }
    CompletableFuture<Replicated<RedisReply>> reply =
        admission.send(command, route, route.slots().get(), options);
    return reply.exceptionallyCompose(failure ->
        SlotsMovedException.isCauseOf(failure)
                && route.isOutdated()
                && options.bundle().isEmpty()
                && options.plannedAt().isEmpty()
            ? execute(command, options)
            : reply);
  }

  private CompletableFuture<Replicated<RedisReply>> divide(
      RedisCommand command, KeyRoute route, RequestOptions options) {
    StorePolicy own = options.batched() ? policy.ofBatched(command, groups.rule()) : policy;
    if (route.awaitsRule(DividedCommand.isDivisible(command, own.dividesWrites()))) {
      return CompletableFuture.failedFuture(new GroupUnavailableException(SlotRule.CHANGING));
    }
    // No group sees a refusal, so none could tell that it rests on an old map.
    if (mayLackPins.getAsBoolean()
        && route.dependsOnPins()
        && !DividedCommand.isDivisible(command, false)) {
      return withoutMap();
    }
    if (command instanceof RedisTransaction calls
        && calls.calls().stream().anyMatch(call -> call.has(CommandFlag.ALL_KEYS))) {
      return replied(RedisErrors.SEVERAL_GROUPS);
    }
    if (!DividedCommand.isDivisible(command, own.dividesWrites())) {
      return replied(apart(route.groupCount()));
    }
    if (options.bundle().isPresent()) {
      // Its parts could not be retried in their order within the bundle.
      return CompletableFuture.failedFuture(new SendAloneException());
    }
    return DividedCommand.of(command, route)
        .map(divided -> divided.run(part -> execute(part, options)))
        .orElseGet(() -> replied(apart(route.groupCount())));
  }

  /** As a transaction, which is undone whole if a reply does not fit: that keeps the order. */
  @Override
  public CompletableFuture<Optional<List<RedisReply>>> executeRun(
      List<RedisCommand> run, RequestOptions options) {
    RedisTransaction together = new RedisTransaction(Map.of(), run);
    KeyRoute route = new KeyRoute(groups, together);
    if (route.slots().isEmpty() || admission.isAtLimit(together)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return admission
        .send(together, route, route.slots().get(), options)
        .thenApply(done ->
            Optional.of(done.value())
                .filter(RedisReply.Array.class::isInstance)
                .map(array -> ((RedisReply.Array) array).replies()))
        .exceptionallyCompose(failure ->
            failure.getCause() instanceof ReplicationException known && known.certainlyNotApplied()
                ? CompletableFuture.completedFuture(Optional.empty())
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Replicated<RedisReply>> sendToFirst(
      RedisCommand command, RequestOptions options) {
    return groups.groups().stream()
        .findFirst()
        .map(first -> admission.send(command, rule -> 0, first.slots(), options))
        .orElseGet(ReplicatedRedisStore::withoutMap);
  }

  /** Sends to every group; such commands are safe to repeat. */
  private CompletableFuture<Replicated<RedisReply>> sendToAll(
      RedisCommand command, RequestOptions options) {
    return groups.groups().stream()
        .map(group -> admission.send(command, rule -> group.slots().from(), group.slots(), options))
        .reduce((one, other) -> one.thenCombine(other, ReplicatedRedisStore::common))
        .orElseGet(ReplicatedRedisStore::withoutMap);
  }

  /** Merges two groups' replies: an error of either, or the AND of two arrays of 0 and 1. */
  private static Replicated<RedisReply> common(
      Replicated<RedisReply> one, Replicated<RedisReply> other) {
    if (one.value() instanceof RedisReply.Array first
        && other.value() instanceof RedisReply.Array second) {
      List<RedisReply> both = new ArrayList<>(first.replies());
      for (int i = 0; i < both.size(); i++) {
        if (!both.get(i).equals(second.replies().get(i))) {
          both.set(i, new RedisReply.Number(0));
        }
      }
      return new Replicated<>(new RedisReply.Array(both), -1, false);
    }
    return one.value() instanceof RedisReply.Error ? one : other;
  }

  @Override
  public CompletableFuture<Replicated<RedisReply>> list(
      RedisListing listing, RequestOptions options, LongConsumer memory) {
    if (groups.groups().isEmpty()) {
      return withoutMap();
    }
    int selected = listing instanceof RedisListing.Of of ? of.database() : 0;
    RedisListing plain = listing instanceof RedisListing.Of of ? of.listing() : listing;
    if (plain instanceof RedisListing.Clear clear) {
      return flushes.run(clear.databases(selected), options.alone());
    }
    DatabaseClient database =
        new DatabaseClient(plain instanceof RedisListing.Sizes ? 0 : selected, client, groups);
    return new KeyListing(database, database, options.alone(), memory).reply(plain);
  }

  @Override
  public CompletableFuture<Replicated<RedisReply>> flushWhole(
      int database, RequestOptions options) {
    return groups.groups().isEmpty() ? withoutMap() : flushes.runWhole(database, options);
  }

  private static CompletableFuture<Replicated<RedisReply>> withoutMap() {
    return CompletableFuture.failedFuture(
        new GroupUnavailableException("this node does not know the cluster map yet"));
  }

  static CompletableFuture<Replicated<RedisReply>> replied(RedisReply reply) {
    return CompletableFuture.completedFuture(new Replicated<>(reply, -1, false));
  }

  private static RedisReply apart(int groups) {
    return new RedisReply.Error(
        "CROSSSLOT",
        ("the keys are in several of this cluster's %d data groups: give them a common hash"
                + " tag, or use one command for each key")
            .formatted(groups));
  }
}
