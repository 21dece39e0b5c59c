package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.check.FailoverCheck;
import io.raftwood.bench.torture.cluster.NodeCalls;
import io.raftwood.bench.torture.cluster.ObservedPlacement;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.machine.CallFaults.Call;
import io.raftwood.bench.torture.machine.CallFaults.Effect;
import io.raftwood.bench.torture.network.Link;
import io.raftwood.bench.torture.network.Links;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** One injection of a {@link LastingFault}. For one thread. */
public final class HeldFault {
  private static final Duration FROZEN = LastingFault.timeouts(2);

  /** Long enough for a preferred leader to get its groups back. */
  private static final Duration BETWEEN_BLOWS = LastingFault.timeouts(4);

  private static final Effect SLOW = Effect.delay(Duration.ofSeconds(1));
  private static final int LOSS_PERCENT = 5;
  private static final double DRIFT = 1.05;

  /** A server's JVM remembers an address for 2 s. */
  private static final Duration ADDRESS_FORGOTTEN = Duration.ofSeconds(5);

  private final LastingFault fault;
  private final FaultContext strike;
  private final TortureCluster cluster;
  private final Timeline timeline;
  private final int leader;
  private final int node;
  private final List<Long> onsets = new ArrayList<>();

  /** Prepares to strike a whole cluster in which {@code leader} is to lead. */
  public HeldFault(
      LastingFault fault, TortureCluster cluster, Links links, Timeline timeline, int leader) {
    FailoverCheck unused = new FailoverCheck(LastingFault.ELECTION_TIMEOUT);
    this.strike = new FaultContext(cluster, links, new Random(0), fault.hold(), unused);
    this.fault = fault;
    this.cluster = cluster;
    this.timeline = timeline;
    this.leader = leader;
    this.node = fault.struck(leader);
  }

  /**
   * Puts the leaders in their places.
   *
   * @throws IOException if they do not get there
   */
  public void prepare() throws IOException {
    if (fault.kind() == FaultKind.CLOCK_DRIFT) {
      cluster.processes().kill(node);
      cluster.processes().launchDrifting(node, DRIFT);
      strike.awaitWhole();
    }
    moveLeaders(leader, TortureCluster.READY_LIMIT);
    if (fault.kind().needsHostNames()) {
      // Connections from earlier elections would spare the followers every lookup.
      restart(LastingFault.after(leader));
      strike.awaitWhole();
      moveLeaders(leader, TortureCluster.READY_LIMIT);
    }
  }

  /**
   * Injects the fault, holds it for {@link LastingFault#hold}, and heals it.
   *
   * @throws IOException if it cannot be carried out
   */
  public void hold() throws IOException {
    onsets.add(timeline.now());
    try {
      switch (fault.kind().means()) {
        case PROCESSES -> process();
        case NETWORK -> network();
        case DISKS -> disk();
        case CALLS -> calls();
        case CLOCKS -> clock();
        default -> throw cannotLast();
      }
      Waits.pause(left());
    } finally {
      strike.links().heal();
      cluster.processes().reviveAll();
    }
  }

  /** When the fault began, and each time that it struck a leader again. */
  public List<Long> onsets() {
    return List.copyOf(onsets);
  }

  /** Until when the fault was held. */
  public long end() {
    return onsets.get(0) + fault.hold().toNanos();
  }

  private Duration left() {
    return Duration.ofNanos(Math.max(0, end() - timeline.now()));
  }

  private void process() throws IOException {
    switch (fault.kind()) {
      case KILL_LEADER -> cluster.processes().kill(node);
      case PAUSE_LEADER, PAUSE_ONE -> cluster.processes().pause(node);
      case RESTART_LOOP -> repeat(() -> restart(node));
      case FREEZE_LOOP -> repeat(() -> ProcessFaults.freeze(strike, node, FROZEN));
      default -> throw cannotLast();
    }
  }

  private void restart(int victim) throws IOException {
    cluster.processes().kill(victim);
    cluster.processes().launch(victim);
  }

  private void repeat(NodeCalls.Action blow) throws IOException {
    while (!Thread.currentThread().isInterrupted()) {
      blow.run();
      Waits.until(BETWEEN_BLOWS, () -> left().isZero());
      if (left().isZero()) {
        return;
      }
      if (Waits.until(Duration.ZERO, this::leadsAnyGroup)) {
        onsets.add(timeline.now());
      }
    }
  }

  /** Also if it is just taking one over: the sound nodes then lead that no longer. */
  private boolean leadsAnyGroup() throws IOException {
    Set<String> others = new HashSet<>();
    cluster.placements().groups(LastingFault.after(node)).forEach(one -> others.add(one.group()));
    for (int sound : fault.sound(leader)) {
      cluster.replicas(sound).stream()
          .filter(replica -> replica.leads() && replica.node().equals(cluster.name(sound)))
          .forEach(replica -> others.remove(replica.group()));
    }
    return !others.isEmpty();
  }

  private void network() throws IOException {
    switch (fault.kind()) {
      case ISOLATE_LEADER -> NetworkFaults.isolate(strike, node);
      case DEAF -> NetworkFaults.deafen(strike, node);
      case MUTE -> NetworkFaults.mute(strike, node);
      case BRIDGE -> strike.links().cut(Link.both(node, LastingFault.after(node)));
      case PACKET_LOSS -> NetworkFaults.losePackets(strike, LOSS_PERCENT);
      case SLOW_LINK -> strike.links().slow(node);
      case FLIP_MESSAGE -> strike.links().alter(node);
      case LARGE_PACKETS -> strike.links().narrow(node);
      default -> throw cannotLast();
    }
  }

  private void disk() throws IOException {
    switch (fault.kind()) {
      case DISK_FAILS -> cluster.disks().fail(node);
      case DISK_FULL -> cluster.disks().fill(node, fault.hold());
      default -> throw cannotLast();
    }
  }

  private void calls() throws IOException {
    NodeCalls calls = cluster.calls();
    List<Integer> all = strike.allShuffled();
    List<Integer> victims = fault.target() == LastingFault.Target.ALL ? all : List.of(node);
    switch (fault.kind()) {
      case SYNC_FAILS -> cluster.disks().failSyncs(node);
      case SLOW_SYNC -> calls.hinder(victims, Call.SYNC, SLOW, strike::last);
      case HUNG_SYNC -> CallHindrances.hang(strike, node, Call.SYNC);
      case HUNG_DISK -> CallHindrances.hang(strike, node, Call.DISK);
      case DNS_FAILS -> calls.hinder(all, Call.LOOKUP, Effect.FAIL, this::killWithoutNames);
      case DNS_HANGS -> calls.hinder(all, Call.LOOKUP, Effect.HANG, this::killWithoutNames);
      case LOG_UNREAD -> calls.hinder(all, Call.LOG, Effect.HANG, this::makeAllLog);
      default -> throw cannotLast();
    }
  }

  /** Connections that exist need no name, so the time counts from the kill. */
  private void killWithoutNames() throws IOException {
    Waits.pause(ADDRESS_FORGOTTEN);
    onsets.set(0, timeline.now());
    cluster.processes().kill(node);
    strike.last();
  }

  private void makeAllLog() throws IOException {
    try {
      moveLeaders(LastingFault.after(leader), fault.hold());
    } finally {
      Waits.pause(left());
    }
  }

  private void clock() throws IOException {
    if (fault.kind() == FaultKind.CLOCK_JUMP) {
      ClockFaults.jump(strike, node);
    } else {
      strike.last();
      restart(node);
    }
  }

  /**
   * {@code first} gets all groups but the further data groups, which go round the nodes, unless the
   * followers must have no reason to dial each other.
   */
  private void moveLeaders(int first, Duration limit) throws IOException {
    List<String> data =
        cluster.placements().dataGroups().stream().map(ObservedPlacement::group).toList();
    for (ObservedPlacement placement : cluster.placements().groups(first)) {
      String group = placement.group();
      int step = fault.kind().needsHostNames() ? 0 : Math.max(0, data.indexOf(group));
      int heir = (first + step) % LastingFault.NODES;
      // Also if it leads already: it becomes the preferred leader, and so stays.
      Waits.Condition moved =
          () -> {
            cluster.transfer(heir, group, heir);
            return Waits.until(
                LastingFault.ELECTION_TIMEOUT, () -> LeaderDeath.leads(cluster, group, heir));
          };
      if (!Waits.until(limit, moved)) {
        throw new IOException(group + " could not be transferred to " + cluster.name(heir));
      }
    }
  }

  private IllegalArgumentException cannotLast() {
    return new IllegalArgumentException(fault.kind() + " cannot last");
  }
}
