package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.raft.CrowdedWrites;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RoutingKey;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.SlotRule;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.Invocation.Mode;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.eviction.LimitGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The store of Redis' clients over replicated groups: encodes, sends by key, decodes. */
public final class ReplicatedRedisStore implements GroupStore {

  private static final Duration OWN_READ_TIMEOUT = Duration.ofSeconds(2);

  private final GroupClient client;
  private final KvGroups groups;
  private final StorePolicy policy;
  private final Flushes flushes;
  private final LibrarySpread libraries;
  private final TransactionSteps encoder;
  private final BooleanSupplier mayLackPins;
  private final LimitGate limits;
  private final WorkerAllowance allowance;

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
    this.limits = limits;
    this.allowance =
        new WorkerAllowance(new QueueBacklogs(System::nanoTime, limits::fullSinceNanos));
    this.mayLackPins = mayLackPins;
    this.policy = policy;
    this.encoder = new TransactionSteps(policy);
    this.client = client;
    this.groups = groups;
    this.flushes = new Flushes(client, groups, policy.mayFlush());
    this.libraries = new LibrarySpread(client, groups);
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
      return send(command, Footprint.of(command), SlotRange.ALL, options);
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
        send(command, route, route.slots().get(), options);
    return reply.exceptionallyCompose(
        failure ->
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
      return CompletableFuture.failedFuture(new SlotsMovedException("the keys' group"));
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
    if (route.slots().isEmpty() || limits.obstacle(together).isPresent()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return send(together, route, route.slots().get(), options)
        .thenApply(
            done ->
                Optional.of(done.value())
                    .filter(RedisReply.Array.class::isInstance)
                    .map(array -> ((RedisReply.Array) array).replies()))
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof ReplicationException known
                        && known.certainlyNotApplied()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Replicated<RedisReply>> sendToFirst(
      RedisCommand command, RequestOptions options) {
    return groups.groups().stream()
        .findFirst()
        .map(first -> send(command, rule -> 0, first.slots(), options))
        .orElseGet(ReplicatedRedisStore::withoutMap);
  }

  /** Sends to every group; such commands are safe to repeat. */
  private CompletableFuture<Replicated<RedisReply>> sendToAll(
      RedisCommand command, RequestOptions options) {
    return groups.groups().stream()
        .map(group -> send(command, rule -> group.slots().from(), group.slots(), options))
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

  /** Sends {@code command} to the group of {@code key}, which owns {@code slots}. */
  private CompletableFuture<Replicated<RedisReply>> send(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    CompletableFuture<Replicated<RedisReply>> reply = sendOrSpend(command, key, slots, options);
    if (WorkerAllowance.takesJobs(command)) {
      return reply.thenApply(
          done -> {
            allowance.earn(command, done.value(), reader(options));
            return done;
          });
    }
    return reply;
  }

  /** For reads on the node's own behalf, which may outlast the request with {@code options}. */
  private QueueBacklogs.Reader reader(RequestOptions options) {
    return read -> {
      Deadline deadline = Deadline.after(OWN_READ_TIMEOUT);
      return route(
              read,
              new RequestOptions(
                  ReadConsistency.LINEARIZABLE,
                  false,
                  deadline,
                  Optional.empty(),
                  options.executor()))
          .thenApply(Replicated::value);
    };
  }

  private CompletableFuture<Replicated<RedisReply>> sendOrSpend(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    Optional<LimitGate.Full> full = limits.obstacle(command);
    return full.isPresent()
        ? sendAtLimit(full.get(), command, key, slots, options)
        : sendToDisks(command, key, slots, options);
  }

  /** Sends a command that no limit stops, and tries once more if the disks are full. */
  private CompletableFuture<Replicated<RedisReply>> sendToDisks(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    CompletableFuture<Replicated<RedisReply>> reply = sendAsItIs(command, key, slots, options);
    allowance.observe(command, reply);
    if (!command.writes()
        || options.bundle().isPresent()
        || command.has(CommandFlag.ALLOWED_WHEN_FULL)) {
      return reply;
    }
    return reply.exceptionallyCompose(
        failure ->
            (failure.getCause() instanceof DiskFullException
                    ? sendToFullDisks(command, key, slots, options)
                    : Optional.<CompletableFuture<Replicated<RedisReply>>>empty())
                .orElse(reply));
  }

  /** A write to a full database waits for eviction, and is then treated as on full disks. */
  private CompletableFuture<Replicated<RedisReply>> sendAtLimit(
      LimitGate.Full full,
      RedisCommand command,
      RoutingKey key,
      SlotRange slots,
      RequestOptions options) {
    if (options.bundle().isPresent()) {
      // This ends the bundle, whose later writes would overtake this one.
      return CompletableFuture.failedFuture(new SlotsMovedException("the keys' group"));
    }
    Optional<CompletableFuture<Void>> waited = limits.waitFor(full, options.deadline());
    if (waited.isPresent()) {
      return waited
          .get()
          .thenComposeAsync(ended -> sendOrSpend(command, key, slots, options), options.executor());
    }
    Optional<CompletableFuture<Replicated<RedisReply>>> sent =
        command instanceof GenericCommand script && script.has(CommandFlag.SCRIPT)
            ? Optional.of(sendToDisks(script.inMode(Mode.AT_LIMIT), key, slots, options))
            : sendToFullDisks(command, key, slots, options);
    return sent.orElseGet(() -> replied(limits.refuse(full)))
        .thenApply(
            done ->
                done.value().equals(RedisErrors.SCRIPT_ADDS)
                    ? new Replicated<>(limits.refuse(full), done.appliedIndex(), false)
                    : done);
  }

  /** A second attempt at a write that full disks have refused, if there is a way. */
  private Optional<CompletableFuture<Replicated<RedisReply>>> sendToFullDisks(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    if (command instanceof GenericCommand script && script.has(CommandFlag.SCRIPT)) {
      // Only running it shows whether a script adds data.
      return Optional.of(sendAsItIs(script.inMode(Mode.REMOVE_ONLY), key, slots, options));
    }
    RedisTransaction calls =
        command instanceof RedisTransaction transaction
            ? transaction
            : new RedisTransaction(Map.of(), List.of(command));
    Transaction steps = TransactionSteps.marked(encoder.together(calls, slots));
    long cost = steps.then().stream().mapToLong(step -> step.payload().length()).sum();
    if (!allowance.spend(calls.calls(), cost)) {
      return Optional.empty();
    }
    CompletableFuture<Replicated<RedisReply>> replies =
        allowance
            .prepare(calls.calls(), reader(options))
            .thenCompose(
                ready -> attempt(options.alone(), () -> together(key, steps, options.alone())));
    return Optional.of(
        command instanceof RedisTransaction
            ? replies
            : replies.thenApply(ReplicatedRedisStore::only));
  }

  /** Unwraps the reply to a transaction of one command. */
  private static Replicated<RedisReply> only(Replicated<RedisReply> done) {
    return done.value() instanceof RedisReply.Array array
        ? new Replicated<>(array.replies().get(0), done.appliedIndex(), done.stale())
        : done;
  }

  /** Each attempt encodes anew: steps that were kept for a retry would be one more copy. */
  private CompletableFuture<Replicated<RedisReply>> sendAsItIs(
      RedisCommand command, RoutingKey key, SlotRange slots, RequestOptions options) {
    if (command instanceof RedisTransaction transaction) {
      return attempt(options, () -> together(key, encoder.together(transaction, slots), options));
    }
    if (!command.writes()) {
      Step step = encoder.step(command, slots);
      return needsWorkMax(command, options)
          ? script(key, step, options)
          : read(key, step.payload(), options);
    }
    if (!command.has(CommandFlag.SCRIPT)) {
      return attempt(options, () -> write(key, encoder.step(command, slots), command, options));
    }
    return attempt(options, () -> script(key, encoder.step(command, slots), options));
  }

  /**
   * Only a transaction carries a work limit, and a read-only script is usually sent without one.
   */
  private boolean needsWorkMax(RedisCommand read, RequestOptions options) {
    return read instanceof GenericCommand generic
        && generic.has(CommandFlag.SCRIPT)
        && generic.invocation().mode() != Mode.BRIEF
        && options.bundle().isEmpty()
        && policy.carriedWorkMax() > 0;
  }

  /** A script has the limits of a large transaction, and may share its log entry. */
  private CompletableFuture<Replicated<RedisReply>> script(
      RoutingKey key, Step step, RequestOptions options) {
    return send(key, encoder.script(step), options, TransactionSteps::scriptReply);
  }

  private static CompletableFuture<Replicated<RedisReply>> attempt(
      RequestOptions options, Supplier<CompletableFuture<Replicated<RedisReply>>> write) {
    return CrowdedWrites.resend(options, RedisErrors.CROWDED, write);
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

  private CompletableFuture<Replicated<RedisReply>> read(
      RoutingKey key, Bytes query, RequestOptions options) {
    return client
        .read(key, new Query(Family.REDIS.id(), query), options)
        .thenApply(done -> reply(done, RedisReplyCodec.decode(done.value())));
  }

  private CompletableFuture<Replicated<RedisReply>> write(
      RoutingKey key, Step step, RedisCommand command, RequestOptions options) {
    if (!command.mayExceedPlainResult()) {
      return client
          .write(key, Family.REDIS.id(), step.payload(), options)
          .thenApply(done -> reply(done, RedisReplyCodec.decode(done.value())));
    }
    // A transaction allows a longer reply, and is undone if the reply exceeds that limit too.
    boolean longReply = command.has(CommandFlag.LONG_REPLY);
    Transaction alone = TransactionSteps.alone(step, longReply);
    return send(key, alone, options, result -> TransactionSteps.replyAlone(longReply, result));
  }

  private CompletableFuture<Replicated<RedisReply>> together(
      RoutingKey key, Transaction steps, RequestOptions options) {
    return send(key, steps, options, TransactionSteps::replies);
  }

  /** Sends a transaction; a read-only one bypasses the log. */
  private CompletableFuture<Replicated<RedisReply>> send(
      RoutingKey key,
      Transaction steps,
      RequestOptions options,
      Function<TransactionResult, RedisReply> replies) {
    Bytes payload = TransactionCodec.encode(steps);
    CompletableFuture<Replicated<Bytes>> result =
        steps.writes()
            ? client.write(key, Family.TRANSACTION.id(), payload, options)
            : client.read(key, new Query(Family.TRANSACTION.id(), payload), options);
    return result.thenApply(
        done -> {
          TransactionResult decoded = TransactionCodec.result(done.value());
          flushes.reportWithin(decoded, key, options);
          return reply(done, replies.apply(decoded));
        });
  }

  private static Replicated<RedisReply> reply(Replicated<Bytes> done, RedisReply reply) {
    return new Replicated<>(reply, done.appliedIndex(), done.stale());
  }
}
