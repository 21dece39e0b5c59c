package io.raftwood.membership.healing;

import io.raftwood.admin.Alarm;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.concurrent.Futures;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.HostedReplicas;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.OutcomeUnknownException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Has the replicas of a dead node rebuilt on others, one node at a time. Every node judges, so that
 * each can say why nothing happens; only the leader of the meta group acts. {@link #tick} about
 * every 500 ms, on one thread; any may read the results.
 */
public final class Healer {
  private static final Duration STEP_TIME = Duration.ofSeconds(5);

  /** Between two questions to all nodes: an obstacle can last for days. */
  private static final Duration INQUIRY_PAUSE = Duration.ofSeconds(2);

  /** Older testimony is not acted on. */
  private static final Duration TESTIMONY_AGE_MAX = Duration.ofSeconds(5);

  private final GroupObserver groups;
  private final HostedReplicas replicas;
  private final MetaClient meta;
  private final PeerTransport transport;
  private final LongSupplier nanoClock;
  private final LongSupplier wallClock;
  private final Audit audit;
  private final Map<String, Inquiry> inquiries = new HashMap<>();
  private final Map<String, Outage> outages = new ConcurrentHashMap<>();
  private final Map<String, String> audited = new HashMap<>();
  private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);
  private volatile Map<String, String> held = Map.of();

  /** Gets what the leader of the meta group does; on any thread. */
  public interface Audit {
    /**
     * The map has {@code moves} now; there are none if the node had only a seat.
     *
     * @param certain false if the outcome of the proposal is unknown
     */
    void healed(String node, List<GroupPreference> moves, boolean certain);

    /** Called when the reason changes. */
    void held(String node, String reason);
  }

  private record Inquiry(long begunNanos, CompletableFuture<Testimony> testimony) {}

  /**
   * The nodes of a zone do not return at once, so healing waits as long again as an outage has
   * lasted, up to the delay.
   *
   * @param begunNanos absent once it is over
   */
  private record Outage(OptionalLong begunNanos, long graceEndNanos) {
    Outage lastingAt(long now, Duration delay) {
      long begun = begunNanos.orElse(now);
      long grace = Math.max(graceEndNanos - now, Math.min(delay.toNanos(), now - begun));
      return new Outage(OptionalLong.of(begun), now + grace);
    }

    Outage over() {
      return new Outage(OptionalLong.empty(), graceEndNanos);
    }
  }

  /** {@code nanoClock} is monotonic; {@code wallClock} tells milliseconds since 1970. */
  public Healer(
      GroupObserver groups,
      HostedReplicas replicas,
      MetaClient meta,
      PeerTransport transport,
      LongSupplier nanoClock,
      LongSupplier wallClock,
      Audit audit) {
    this.groups = groups;
    this.replicas = replicas;
    this.meta = meta;
    this.transport = transport;
    this.nanoClock = nanoClock;
    this.wallClock = wallClock;
    this.audit = audit;
  }

  /** Proposes what is due. */
  public void tick() {
    if (!proposal.isDone()) {
      return;
    }
    ClusterMap map = groups.directory().map().orElseThrow();
    HealingRules rules = new HealingRules(map, groups);
    List<NodeRecord> dead = rules.dead();
    List<String> names = dead.stream().map(NodeRecord::name).toList();
    inquiries.keySet().retainAll(names);
    outages.keySet().retainAll(names);
    Map<String, String> reasons = new TreeMap<>();
    for (NodeRecord one : dead) {
      judge(map, rules, one).ifPresent(why -> reasons.put(one.name(), why));
    }
    if (replicas.leadsMeta() && proposal.isDone()) {
      rules.returned().ifPresent(name -> proposal = propose(new PlacementCommand.EndHealing(name)));
    }
    held = reasons;
    audit(replicas.leadsMeta() ? reasons : Map.of());
  }

  /** {@link Long#MAX_VALUE} while healing is off. */
  private long millisUntilDue(ClusterMap map, NodeRecord dead) {
    HealingPolicy policy = map.healing();
    return policy.isOn()
        ? Math.max(
            policy.delayMillis() - groups.board().silence(dead.name()).toMillis(),
            policy.pausedUntilMillis() - wallClock.getAsLong())
        : Long.MAX_VALUE;
  }

  private long millisOfGrace(NodeRecord dead) {
    return Optional.ofNullable(outages.get(dead.name()))
        .map(outage -> Duration.ofNanos(outage.graceEndNanos - nanoClock.getAsLong()).toMillis())
        .orElse(0L);
  }

  /** Heals {@code dead} if it is due, or says what holds that up. */
  private Optional<String> judge(ClusterMap map, HealingRules rules, NodeRecord dead) {
    long now = nanoClock.getAsLong();
    Optional<String> outage = rules.outage(dead);
    Outage before = outages.getOrDefault(dead.name(), new Outage(OptionalLong.empty(), now));
    Duration delay = Duration.ofMillis(map.healing().delayMillis());
    outages.put(dead.name(), outage.isPresent() ? before.lastingAt(now, delay) : before.over());
    if (millisUntilDue(map, dead) > 0 || outage.isEmpty() && millisOfGrace(dead) > 0) {
      return Optional.empty();
    }
    return outage.or(() -> rules.obstacle(dead)).or(() -> inquire(map, rules, dead, now));
  }

  /** Asks the others, and heals if they agree. The last obstacle stands until they have replied. */
  private Optional<String> inquire(ClusterMap map, HealingRules rules, NodeRecord dead, long now) {
    Inquiry last = inquiries.get(dead.name());
    long age = last == null ? Long.MAX_VALUE : now - last.begunNanos;
    boolean replied = last != null && last.testimony.isDone();
    if (last == null || replied && age >= INQUIRY_PAUSE.toNanos()) {
      // The others got the node's last report at a slightly different time.
      long within = map.healing().delayMillis() / 2;
      inquiries.put(
          dead.name(),
          new Inquiry(now, Testimony.gather(transport, rules.witnesses(), dead.name(), within)));
    }
    if (!replied || age > TESTIMONY_AGE_MAX.toNanos()) {
      return Optional.ofNullable(held.get(dead.name()));
    }
    Testimony said = last.testimony.join();
    return said.doubt(rules.witnesses())
        .or(() -> heal(map, dead, rules.moves(dead, said.usages())));
  }

  private Optional<String> heal(
      ClusterMap map, NodeRecord dead, Optional<List<GroupPreference>> moves) {
    if (moves.isEmpty()) {
      return Optional.of("no node that could take its replicas has a sound disk with enough space");
    }
    if (replicas.leadsMeta() && proposal.isDone()) {
      // The disks that were measured do not have these replicas yet.
      inquiries.clear();
      long now = wallClock.getAsLong();
      proposal =
          propose(new PlacementCommand.Heal(dead.name(), moves.get(), map.epoch(), now))
              .whenComplete((result, failure) -> {
                boolean certain = result instanceof ClusterResult.Accepted;
                if (certain
                    || failure != null
                        && Futures.cause(failure) instanceof OutcomeUnknownException) {
                  audit.healed(dead.name(), moves.get(), certain);
                }
              });
    }
    return Optional.empty();
  }

  private CompletableFuture<ClusterResult> propose(ClusterCommand command) {
    return meta.propose(command, Deadline.after(STEP_TIME));
  }

  private void audit(Map<String, String> reasons) {
    audited.keySet().retainAll(reasons.keySet());
    reasons.forEach((dead, reason) -> {
      if (!reason.equals(audited.put(dead, reason))) {
        audit.held(dead, reason);
      }
    });
  }

  /** An alarm for each node that should have been healed by now. */
  public List<Alarm> alarms() {
    return held.entrySet().stream()
        .map(one -> new Alarm("healing:" + one.getKey(), "is held: " + one.getValue()))
        .toList();
  }

  /** A sentence for each node that is down: what was done for it, what will be, or why not. */
  public List<String> remarks(ClusterMap map) {
    Map<String, String> remarks = new TreeMap<>();
    HealingRules rules = new HealingRules(map, groups);
    for (HealingPolicy.Healed healed : map.healing().healed()) {
      if (!groups.board().mayBeUp(healed.node())) {
        remarks.put(
            healed.node(),
            rules.isReplaced(healed.node())
                ? "was healed at " + time(healed.millis()) + ": others have its replicas"
                : "is being healed since "
                    + time(healed.millis())
                    + ": its groups still lack a voter");
      }
    }
    for (NodeRecord dead : rules.dead()) {
      remarks.put(dead.name(), outlook(map, dead));
    }
    return remarks.entrySet().stream()
        .map(one -> one.getKey() + " " + one.getValue() + ".")
        .toList();
  }

  private String outlook(ClusterMap map, NodeRecord dead) {
    long now = wallClock.getAsLong();
    String reason = held.get(dead.name());
    if (!map.healing().isOn()) {
      return "is not healed: healing is off";
    }
    if (reason != null) {
      return "is not healed: " + reason;
    }
    long wait = Math.max(millisUntilDue(map, dead), millisOfGrace(dead));
    return "is due for healing at "
        + time(now + Math.max(0, wait))
        + (map.healing().isPausedAt(now) ? ", after a pause" : "");
  }

  private static Instant time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
  }
}
