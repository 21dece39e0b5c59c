package io.raftwood.membership.control;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.kv.machine.RuleCheck;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.membership.placement.HostedReplica;
import io.raftwood.membership.placement.HostedReplicas;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.entry.StampQuery;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the change of the slot rule that the cluster map asks for. The leader of the meta group
 * checks the names, and each data group's leader has its group follow the map. Every step can be
 * repeated, so any new leader can continue. Thread-safe; never blocks.
 */
public final class RuleDriver {
  private static final Logger LOG = LoggerFactory.getLogger(RuleDriver.class);
  private static final Duration STEP_TIME = Duration.ofSeconds(5);
  private static final long LINGER_MILLIS = 300;

  private final ClusterDirectory cluster;
  private final HostedReplicas replicas;
  private final MetaClient meta;
  private final Groups groups;
  private final Executor longQueries;
  private final MetaLevel level;
  private final boolean strict;
  private final Set<String> busy = ConcurrentHashMap.newKeySet();
  private boolean decided;

  /** Reads from any group. */
  public interface Reader {
    CompletableFuture<Replicated<Bytes>> read(String group, Query query, RequestOptions options);
  }

  /** Proposes in any group. */
  public interface Writer {
    CompletableFuture<Replicated<Bytes>> write(
        String group, Command command, RequestOptions options);
  }

  /** The way to the data groups. */
  public record Groups(Reader reader, Writer writer) {}

  /** A cluster that this node founds gets hash tags unless the node is {@code strict}. */
  RuleDriver(
      ClusterDirectory cluster,
      HostedReplicas replicas,
      MetaClient meta,
      Groups groups,
      Executor longQueries,
      MetaLevel level,
      boolean strict) {
    this.cluster = cluster;
    this.replicas = replicas;
    this.meta = meta;
    this.groups = groups;
    this.longQueries = longQueries;
    this.level = level;
    this.strict = strict;
  }

  /** Tells the directory whether the rule is about to change. */
  synchronized void expect() {
    RuleChange change = cluster.map().orElseThrow().sharding().ruleChange();
    decided |= change.version() > 0 && !change.isInProgress();
    // After a crash the map can be older than the rule, and would separate tagged keys.
    cluster.expectRule(!decided && (!level.isServed() || wantsTags()));
  }

  private boolean wantsTags() {
    return !strict && level.hasJustFounded();
  }

  void tick() {
    expect();
    ClusterMap map = cluster.map().orElseThrow();
    RuleChange change = map.sharding().ruleChange();
    if (change.version() == 0 && wantsTags()) {
      once("default", () -> tell(new ShardingCommand.SetRule(SlotRule.HASH_TAGS, true)));
    }
    for (GroupRecord group : map.dataGroups()) {
      replicas
          .hosted(group.name())
          .map(HostedReplica::group)
          .filter(replica -> replica.leads() && replica.ownership().epoch() < change.slotEpoch())
          .ifPresent(replica -> adopt(replica, group, map.sharding()));
    }
    if (change.isInProgress() && replicas.leadsMeta()) {
      once(
          "check " + change.version(),
          () -> check(map, 0, Bytes.EMPTY).thenCompose(obstacle -> conclude(map, obstacle)));
    }
  }

  private CompletableFuture<?> conclude(ClusterMap map, String obstacle) {
    RuleChange change = map.sharding().ruleChange();
    return change.isFenced() && obstacle.isEmpty()
        ? alignRevisions(map).thenCompose(_ -> report(change, obstacle))
        : report(change, obstacle);
  }

  /**
   * Raises all groups to the highest revision. A name that was deleted leaves no trace, and must
   * not get a lower one in its next group. Behind the fence, nobody can write such a name.
   */
  private CompletableFuture<?> alignRevisions(ClusterMap map) {
    Map<String, CompletableFuture<Long>> revisions =
        map.dataGroups().stream()
            .map(GroupRecord::name)
            .collect(Collectors.toMap(name -> name, this::revision));
    return allOf(revisions.values().stream())
        .thenCompose(_ -> {
          long highest =
              revisions.values().stream().mapToLong(CompletableFuture::join).max().orElse(0);
          Command raise = new KernelCommand.Raise(highest, 0).toCommand();
          return allOf(
              revisions.entrySet().stream()
                  .filter(group -> group.getValue().join() < highest)
                  .map(group -> groups.writer().write(group.getKey(), raise, options())));
        });
  }

  private CompletableFuture<Long> revision(String group) {
    return groups
        .reader()
        .read(group, StampQuery.of(List.of()), options())
        .thenApply(found -> StampQuery.result(found.value()).revision());
  }

  private static CompletableFuture<Void> allOf(Stream<? extends CompletableFuture<?>> steps) {
    return CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new));
  }

  private RequestOptions options() {
    return RequestOptions.linearizable(Deadline.after(STEP_TIME), longQueries);
  }

  /** Pins often change right after a split, so their check is repeated until the trim has ended. */
  private CompletableFuture<?> report(RuleChange change, String obstacle) {
    if (change.pins().isPresent() && obstacle.endsWith(RuleCheck.TRIMMING)) {
      return CompletableFuture.completedFuture(null);
    }
    String passed = change.isFenced() ? "verified" : "checked";
    return logged(obstacle.isEmpty() ? passed : "refused")
        .thenCompose(now -> tell(new ShardingCommand.RuleChecked(change.version(), obstacle)));
  }

  /** Logs a step; completes when the next one may follow. */
  private static CompletableFuture<?> logged(String step) {
    LOG.info("change of the slot rule: {}", step);
    return TestFault.SLOW_PINS.active()
        ? new CompletableFuture<>().completeOnTimeout(step, LINGER_MILLIS, TimeUnit.MILLISECONDS)
        : CompletableFuture.completedFuture(step);
  }

  private void adopt(RaftGroup replica, GroupRecord group, Sharding sharding) {
    RuleChange change = sharding.ruleChange();
    KernelCommand adopt =
        new KernelCommand.AdoptRule(
            group.slots(), sharding.rule(), change.slotEpoch(), sharding.nextRule());
    once(
        group.name() + " " + change.slotEpoch(),
        () ->
            logged(change.isFenced() ? "fencing" : "adopting")
                .thenCompose(now -> replica.propose(adopt.toCommand(), Deadline.after(STEP_TIME))));
  }

  /**
   * The obstacle to the change in the groups from {@code position} on; empty if there is none. A
   * group replies only at the map's slot epoch, and so only once it has the fence.
   */
  private CompletableFuture<String> check(ClusterMap map, int position, Bytes from) {
    if (position == map.dataGroups().size() || TestFault.PIN_UNCHECKED.active()) {
      return CompletableFuture.completedFuture("");
    }
    if (!cluster.map().orElseThrow().sharding().ruleChange().equals(map.sharding().ruleChange())) {
      return CompletableFuture.completedFuture("the check is outdated");
    }
    GroupRecord group = map.dataGroups().get(position);
    RuleCheck query = new RuleCheck(group.slots(), map.sharding().wantedRule(), from);
    return groups
        .reader()
        .read(group.name(), query.toQuery(), options())
        .thenApply(done -> RuleCheck.Page.LAYOUT.decode(done.value()))
        .thenComposeAsync(
            page ->
                page.obstacle().isEmpty()
                    ? check(map, page.next().isEmpty() ? position + 1 : position, page.next())
                    : CompletableFuture.completedFuture(group.name() + ": " + page.obstacle()),
            longQueries);
  }

  private CompletableFuture<ClusterResult> tell(ClusterCommand command) {
    return meta.propose(command, Deadline.after(STEP_TIME));
  }

  private void once(String name, Supplier<CompletableFuture<?>> step) {
    if (busy.add(name)) {
      step.get()
          .whenComplete((done, failure) -> {
            if (failure != null) {
              LOG.info("slot rule: the step '{}' will be repeated: {}", name, failure.getMessage());
            }
            busy.remove(name);
          });
    }
  }
}
