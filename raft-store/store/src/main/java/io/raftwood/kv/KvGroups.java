package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The groups that hold records, for queries that concern more than one record's slot. Thread-safe;
 * no method blocks, but a query may be evaluated on the calling thread and take as long as its
 * page. Futures complete and fail as those of {@link KvStore}.
 */
public interface KvGroups {
  /**
   * A group.
   *
   * @param name the group's
   * @param slots that it owns
   * @param hosts the nodes that host a replica of it by the cluster map, voters first, in
   *     preference order: what the map wants, which for a while may differ from what runs
   * @param splitOff whether a split has made it
   */
  record Group(String name, SlotRange slots, List<String> hosts, boolean splitOff) {
    public Group {
      hosts = List.copyOf(hosts);
    }

    /** A group that the cluster was formed with. */
    public Group(String name, SlotRange slots, List<String> hosts) {
      this(name, slots, hosts, false);
    }
  }

  /**
   * The groups by ascending slots; empty while the cluster map is not known. They have no gap,
   * except in the view of a pinned database.
   */
  List<Group> groups();

  /**
   * The rule that maps names to slots, once {@link #groups} are known. With several groups, a new
   * rule has a new slot epoch.
   */
  default SlotRule rule() {
    return SlotRule.WHOLE_NAME;
  }

  /**
   * The rule that is about to hold, else {@link #rule}. Requests that depend on which must wait.
   */
  default SlotRule nextRule() {
    return rule();
  }

  /**
   * Those of {@code groups} that can hold data of {@code database}. A pinned one depends on no
   * other group than its own, unless its pin is about to change from {@code rule} to {@code next}.
   */
  static List<Group> holding(int database, List<Group> groups, SlotRule rule, SlotRule next) {
    OptionalInt pin = rule.pinOf(database);
    return pin.isPresent() && pin.equals(next.pinOf(database))
        ? groups.stream().filter(group -> group.slots().contains(pin.getAsInt())).toList()
        : groups;
  }

  /** The group of {@code key}; empty while the cluster map is not known. */
  default Optional<Group> groupOf(RoutingKey key) {
    List<Group> all = groups();
    int slot = key.placement(rule());
    return all.stream().filter(group -> group.slots().contains(slot)).findFirst();
  }

  /** The cluster's slot epoch, which grows whenever the slots of {@link #groups} change. */
  default int slotEpoch() {
    return 0;
  }

  /**
   * Runs a request that relies on {@link #groups}, and reruns it if one of them has split
   * meanwhile. {@code plan} must send everything with the options that it is given.
   */
  default <T> CompletableFuture<T> replanning(
      RequestOptions options, Function<RequestOptions, CompletableFuture<T>> plan) {
    int epoch = slotEpoch();
    return plan.apply(options.plannedAt(epoch))
        .exceptionallyCompose(failure ->
            SlotsMovedException.isCauseOf(failure) && slotEpoch() > epoch
                ? replanning(options.alone(), plan)
                : CompletableFuture.failedFuture(failure));
  }

  /** The names of the nodes in the order of hustdb's {@code peer} numbers. */
  List<String> nodes();

  /** Queries {@code group}, on any replica that the consistency in {@code options} allows. */
  CompletableFuture<Replicated<KvResult>> query(
      String group, KvQuery query, RequestOptions options);

  /** Executes a command in {@code group}. A view that only reads fails. */
  default CompletableFuture<Replicated<KvResult>> execute(
      String group, KvCommand command, RequestOptions options) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("a read-only view"));
  }

  /** The revision of {@code group}, which observing any record returns, even an absent one. */
  default CompletableFuture<Long> revision(String group, RequestOptions options) {
    return query(group, new KvQuery.Observe(RecordId.key(Bytes.of(0))), options)
        .thenApply(response -> ((KvResult.Observed) response.value()).revision());
  }

  /**
   * Has {@code group} report the changes of this view's keys to watchers from now on. Those of
   * database 0 are always reported.
   */
  default CompletableFuture<Void> reportKeys(String group, RequestOptions options) {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Queries the replica of {@code group} on {@code node}: however far behind it is if the options
   * ask for {@code LOCAL}, else once it has every acknowledged write. Fails with {@link
   * io.raftwood.raft.failure.GroupUnavailableException} if the node does not reply or runs no
   * replica of the group; never asks another node instead.
   */
  CompletableFuture<Replicated<KvResult>> queryReplica(
      String node, String group, KvQuery query, RequestOptions options);
}
