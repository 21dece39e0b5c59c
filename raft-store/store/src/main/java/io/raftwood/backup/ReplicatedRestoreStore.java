package io.raftwood.backup;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Sha256;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.slot.RoutingKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The {@link RestoreStore} that partitions items by slot and sends them to their groups. */
public final class ReplicatedRestoreStore implements RestoreStore {
  /** A command ends behind the unit that reaches this: log entries stay small. */
  private static final int COMMAND_BYTES = 128 * 1024;

  private static final int COMMAND_ITEMS = 1000;
  private static final Bytes NO_ID = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);

  /** Marks empty groups for the moment in which their revision is raised. */
  private static final Bytes TRIAL = Bytes.fromHex("ff".repeat(RestoreCommand.ID_BYTES));

  private final Client client;
  private final List<Archive> archives;

  /** Restores what {@code archives} know into the groups behind {@code client}. */
  public ReplicatedRestoreStore(Client client, List<Archive> archives) {
    this.client = client;
    this.archives = List.copyOf(archives);
  }

  /** The connection to the groups. Thread-safe; nothing blocks. */
  public interface Client {
    /** The names of all groups with slots; empty while the cluster map is not known. */
    List<String> groups();

    /** The cluster's slot epoch, which grows whenever the groups or the rule change. */
    int slotEpoch();

    /** The slot epoch at which the rule has last changed. */
    default int ruleEpoch() {
      return 0;
    }

    /**
     * The group that owns {@code key}; one of {@link #groups}.
     *
     * @throws GroupUnavailableException if none does now
     */
    String groupOf(RoutingKey key);

    /** Executes {@code command} in {@code group}. */
    CompletableFuture<Bytes> write(String group, Command command, RequestOptions options);
  }

  @Override
  public CompletableFuture<RestoreResult> begin(
      Bytes id, long revision, long clockMillis, RequestOptions options) {
    Command begin = command(new RestoreCommand.Begin(id));
    Command raise = new KernelCommand.Raise(revision, clockMillis).toCommand();
    // The raise comes first, so that a write with an old revision makes the restore fail. But a
    // cluster that is in use must not be raised, and only a beginning finds that out.
    return beginAll(command(new RestoreCommand.Begin(TRIAL)), options)
        .thenCompose(
            tried -> raise(tried.status() == RestoreResult.Status.DONE ? revision : 0, options))
        .thenCompose(_ -> beginAll(begin, options))
        .thenCompose(begun ->
            begun.status() == RestoreResult.Status.DONE
                ? inAllGroups(group -> raised(group, raise, options))
                : end(id, options).thenApply(ended -> begun));
  }

  /** Also ends a trial. Unlike the kernel's command, that one notices a split. */
  @Override
  public CompletableFuture<RestoreResult> raise(long revision, RequestOptions options) {
    Command raise = new KernelCommand.Raise(revision, 0).toCommand();
    Command end = command(new RestoreCommand.End(TRIAL));
    return acrossSplits(
        options,
        (group, planned) ->
            raised(group, raise, options).thenCompose(_ -> send(group, end, planned)));
  }

  private CompletableFuture<RestoreResult> beginAll(Command begin, RequestOptions options) {
    return acrossSplits(options, (group, planned) -> send(group, begin, planned));
  }

  /** A group that splits just before its {@code step} has a child that needs the step too. */
  private CompletableFuture<RestoreResult> acrossSplits(
      RequestOptions options,
      BiFunction<String, RequestOptions, CompletableFuture<RestoreResult>> step) {
    RequestOptions planned = options.plannedAt(client.slotEpoch());
    return inAllGroups(group -> step.apply(group, planned))
        .exceptionallyCompose(failure ->
            isOutdated(planned, failure)
                ? acrossSplits(options, step)
                : CompletableFuture.failedFuture(failure));
  }

  private boolean isOutdated(RequestOptions planned, Throwable failure) {
    return SlotsMovedException.isCauseOf(failure)
        && client.slotEpoch() > planned.plannedAt().orElseThrow();
  }

  @Override
  public CompletableFuture<RestoreResult> put(
      Bytes id,
      RestoreRule rule,
      int family,
      List<Bytes> items,
      boolean redisAlone,
      RequestOptions options) {
    Archive archive = archive(family);
    if (!archive.allows(rule)) {
      throw new MalformedBytesException("items of family " + family + " by " + rule);
    }
    List<List<Bytes>> units = archive.units(rule, items);
    if (rule.isOfWholeKeys()
        && units.stream().anyMatch(unit -> unit.size() > RestoreCommand.KEY_ITEMS_MAX)) {
      throw new MalformedBytesException("too many elements for one whole key");
    }
    if (options.idempotencyKey().isPresent()
        ? items.size() > RestoreCommand.ITEMS_MAX
        : rule.continues()) {
      throw new MalformedBytesException("not one command with an idempotency key");
    }
    return divide(
        new Chunk(
            rule == RestoreRule.RESTORE ? id : NO_ID, rule, family, redisAlone, units.size() > 1),
        units,
        options);
  }

  private CompletableFuture<RestoreResult> divide(
      Chunk chunk, List<List<Bytes>> units, RequestOptions options) {
    if (client.groups().isEmpty()) {
      return unknownMap();
    }
    RequestOptions planned = options.plannedAt(client.slotEpoch());

    Optional<Bytes> key =
        options
            .idempotencyKey()
            .map(
                given -> ofPart(given, chunk.several ? this::underRule : UnaryOperator.identity()));
    Archive archive = archive(chunk.family);
    Map<String, List<List<Bytes>>> byGroup =
        units.stream()
            .collect(
                Collectors.groupingBy(
                    unit -> client.groupOf(rule -> archive.slotOf(unit.get(0), rule))));
    if (client.slotEpoch() != planned.plannedAt().orElseThrow()) {
      // Divided by two different maps, one list's items could land in two parts and be reordered.
      return divide(chunk, units, options);
    }
    return sum(
        byGroup.entrySet().stream()
            .map(part -> inTurn(part.getKey(), chunk, part.getValue(), key, planned))
            .toList());
  }

  private static Bytes ofPart(Bytes key, UnaryOperator<Bytes> naming) {
    return ClientKey.of(Optional.of(key))
        .map(bound -> bound.ofPart(naming).encode())
        .orElseGet(() -> naming.apply(key));
  }

  /**
   * The halves of a split inherit the result for all their items. But another rule can bring items
   * to a group that has a result for other ones, and would drop them.
   */
  private Bytes underRule(Bytes key) {
    Bytes both = new ByteWriter().u64(client.ruleEpoch()).raw(key).toBytes();
    return Bytes.wrap(Sha256.newDigest().digest(both.unsafeArray()));
  }

  /**
   * One command after the other: the end of a tree must not come before its parts. If the group has
   * split, the items that are left are divided anew.
   */
  private CompletableFuture<RestoreResult> inTurn(
      String group,
      Chunk chunk,
      List<List<Bytes>> units,
      Optional<Bytes> key,
      RequestOptions planned) {
    int count = key.isPresent() ? units.size() : firstCommandUnits(units);
    List<List<Bytes>> rest = units.subList(count, units.size());
    return send(group, chunk.of(units.subList(0, count)).withKey(key), planned)
        .<CompletableFuture<RestoreResult>>handle((first, failure) -> {
          if (failure != null) {
            return isOutdated(planned, failure)
                ? divide(chunk, units, planned)
                : CompletableFuture.failedFuture(failure);
          }
          if (key.isPresent() && isOfFewer(first, chunk, units)) {
            return CompletableFuture.failedFuture(
                new OutcomeUnknownException("the idempotency key has a result for fewer items"));
          }
          return rest.isEmpty() || first.status() != RestoreResult.Status.DONE
              ? CompletableFuture.completedFuture(first)
              : inTurn(group, chunk, rest, key, planned).thenApply(first::plus);
        })
        .thenCompose(Function.identity());
  }

  /**
   * A group repeats a result also to a node that does not know of its split yet. That result may be
   * of an earlier attempt through another node, which has sent it only the items of its half.
   */
  private boolean isOfFewer(RestoreResult result, Chunk chunk, List<List<Bytes>> units) {
    long deferred = result.unstored().stream().filter(Unstored::deferred).count();
    long landed = result.written() + result.kept() + result.expired() + result.refused();
    if (result.status() != RestoreResult.Status.DONE || landed + deferred >= units.size()) {
      return false;
    }
    // Two units of one key count once if only items of other groups were between them.
    List<Bytes> items = units.stream().flatMap(List::stream).toList();
    return landed + deferred < archive(chunk.family).units(chunk.rule, items).size();
  }

  private static int firstCommandUnits(List<List<Bytes>> units) {
    int count = 0;
    int items = 0;
    for (long bytes = 0;
        bytes < COMMAND_BYTES && items < COMMAND_ITEMS && count < units.size();
        count++) {
      items += units.get(count).size();
      bytes += units.get(count).stream().mapToLong(Bytes::length).sum();
    }
    return count;
  }

  @Override
  public CompletableFuture<RestoreResult> end(Bytes id, RequestOptions options) {
    Command end = command(new RestoreCommand.End(id));
    return inAllGroups(group -> send(group, end, options));
  }

  private Archive archive(int family) {
    return archives.stream()
        .filter(one -> one.family() == family)
        .findFirst()
        .orElseThrow(() -> new MalformedBytesException("no items of family " + family));
  }

  private static Command command(RestoreCommand command) {
    return Command.of(Family.RESTORE.id(), command.encode());
  }

  private CompletableFuture<RestoreResult> inAllGroups(
      Function<String, CompletableFuture<RestoreResult>> send) {
    List<String> groups = client.groups();
    return groups.isEmpty() ? unknownMap() : sum(groups.stream().map(send).toList());
  }

  private static CompletableFuture<RestoreResult> unknownMap() {
    return CompletableFuture.failedFuture(
        new GroupUnavailableException("this node does not know the cluster map yet"));
  }

  private CompletableFuture<RestoreResult> send(
      String group, Command command, RequestOptions options) {
    return client.write(group, command, options).thenApply(RestoreResult::decode);
  }

  private CompletableFuture<RestoreResult> raised(
      String group, Command raise, RequestOptions options) {
    return client
        .write(group, raise, options)
        .thenApply(done -> RestoreResult.of(RestoreResult.Status.DONE));
  }

  private static CompletableFuture<RestoreResult> sum(List<CompletableFuture<RestoreResult>> all) {
    CompletableFuture<RestoreResult> sum =
        CompletableFuture.completedFuture(RestoreResult.of(RestoreResult.Status.DONE));
    for (CompletableFuture<RestoreResult> one : all) {
      sum = sum.thenCombine(one, RestoreResult::plus);
    }
    return sum;
  }

  /** The fields shared by the commands of one call, and whether it has several units. */
  private record Chunk(
      Bytes id, RestoreRule rule, int family, boolean redisAlone, boolean several) {
    Command of(List<List<Bytes>> units) {
      List<Bytes> items = units.stream().flatMap(List::stream).toList();
      return command(new RestoreCommand.Put(id, rule, family, items, redisAlone));
    }
  }
}
