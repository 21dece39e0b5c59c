package io.raftwood.membership.meta;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.slot.Crossings;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The newest cluster map that this process has seen, with indexes for look-up by slot and name.
 * Thread-safe; look-ups never block.
 */
public final class ClusterDirectory {
  private final List<Consumer<ClusterMap>> listeners = new CopyOnWriteArrayList<>();
  private final Crossings crossings = new Crossings(this::rule);
  private volatile boolean ruleExpected;
  private volatile Map<Integer, Integer> expectedPins = Map.of();
  private volatile Index index = new Index(Optional.empty(), 0);

  /** The map; empty before one was offered. */
  public Optional<ClusterMap> map() {
    return index.map;
  }

  /** The map's epoch; 0 before one was offered. */
  public long epoch() {
    return index.map.map(ClusterMap::epoch).orElse(0L);
  }

  /**
   * The map by which requests are routed. It shows a pending split as done, without its revision,
   * as soon as the parent has said so: requests need not wait for the meta group.
   */
  public Optional<ClusterMap> routingMap() {
    return index.routing;
  }

  /** The cluster's slot epoch by the {@link #routingMap}. */
  public int slotEpoch() {
    return index.slotEpoch;
  }

  /** The slot epoch of {@code group} by the {@link #routingMap}. */
  public int slotEpochOf(String group) {
    return index.slotEpochs.getOrDefault(group, 0);
  }

  /** Takes note that {@code group} has left {@code slotEpoch} behind. */
  public synchronized void moved(String group, int slotEpoch) {
    index
        .routing
        .map(ClusterMap::sharding)
        .filter(sharding -> sharding.isCloning(group) && sharding.slotEpochOf(group) == slotEpoch)
        .flatMap(Sharding::pending)
        .ifPresent(split -> index = new Index(index.map, split.slotEpoch()));
  }

  /** The group that owns {@code slot}, 0..1023, by the {@link #routingMap}. */
  public Optional<GroupRecord> groupOfSlot(int slot) {
    return Optional.ofNullable(index.bySlot[slot]);
  }

  /**
   * The group of {@code key}; rule and slots are those of one map. Empty before a map was offered,
   * and while it depends on a rule that is being changed.
   */
  public Optional<GroupRecord> groupOf(RoutingKey key) {
    boolean expected = ruleExpected;
    Map<Integer, Integer> pins = expectedPins;
    Index now = index;
    GroupRecord group = now.bySlot[key.placement(now.rule)];
    boolean moves =
        ((expected || now.fenced) && !now.places(key, now.next(expected), group))
            || (!pins.isEmpty() && !now.places(key, now.rule.withPins(pins, Set.of()), group));
    return moves ? Optional.empty() : Optional.ofNullable(group);
  }

  /** Whether keys whose group depends on the slot rule cannot be routed at present. */
  public boolean isRuleChanging() {
    return ruleExpected || !expectedPins.isEmpty() || index.fenced;
  }

  /** The rule that is about to hold; unless {@link #isRuleChanging}, the present one. */
  public SlotRule nextRule() {
    boolean expected = ruleExpected;
    Map<Integer, Integer> pins = expectedPins;
    SlotRule next = index.next(expected);
    return pins.isEmpty() ? next : next.withPins(pins, Set.of());
  }

  /** See {@link #expectRule}. */
  public boolean isRuleExpected() {
    return ruleExpected;
  }

  /** Says whether this node is about to learn the cluster's rule. */
  public void expectRule(boolean expected) {
    ruleExpected = expected;
  }

  /** Says which pins a new cluster is about to get. */
  public void expectPins(Map<Integer, Integer> pins) {
    expectedPins = pins;
  }

  /** What places names in slots; of no meaning before a map was offered. */
  public SlotRule rule() {
    return index.rule;
  }

  /** This node's counts of requests that need several slots in one group. */
  public Crossings crossings() {
    return crossings;
  }

  /** All nodes; none before a map was offered. */
  public List<NodeRecord> nodes() {
    return index.map.map(ClusterMap::nodes).orElse(List.of());
  }

  /** Those of the nodes that are no standbys. */
  public List<NodeRecord> primaries() {
    return index.map.map(ClusterMap::primaries).orElse(List.of());
  }

  public Optional<NodeRecord> node(String name) {
    return Optional.ofNullable(index.byName.get(name));
  }

  /**
   * Takes {@code map} over if it is newer than the present one and of the same cluster; tells the
   * listeners on the calling thread.
   *
   * @return whether it was taken over
   */
  public boolean offer(ClusterMap map) {
    synchronized (this) {
      Optional<ClusterMap> present = index.map;
      if (present.isPresent()
          && (present.get().epoch() >= map.epoch()
              || !present.get().clusterId().equals(map.clusterId()))) {
        return false;
      }
      index = new Index(Optional.of(map), index.slotEpoch);
    }
    listeners.forEach(listener -> listener.accept(map));
    return true;
  }

  /**
   * Calls {@code listener} with every map taken over from now on; it must not block. Two maps taken
   * over at once may reach it in either order: compare epochs.
   */
  public void onChange(Consumer<ClusterMap> listener) {
    listeners.add(listener);
  }

  /** One map, ready for look-up. */
  private static final class Index {
    private final Optional<ClusterMap> map;
    private final Optional<ClusterMap> routing;
    private final int slotEpoch;
    private final SlotRule rule;
    private final SlotRule next;
    private final boolean fenced;
    private final Map<String, Integer> slotEpochs = new HashMap<>();
    private final GroupRecord[] bySlot = new GroupRecord[InitialPlacement.SLOTS];
    private final Map<String, NodeRecord> byName = new HashMap<>();

    /** Some group is known to have reached {@code reachedEpoch}. */
    Index(Optional<ClusterMap> map, int reachedEpoch) {
      this.map = map;
      routing =
          map.map(known ->
              known
                      .sharding()
                      .pending()
                      .filter(split -> split.slotEpoch() <= reachedEpoch)
                      .isPresent()
                  ? known.afterSplit(0)
                  : known);
      slotEpoch = routing.map(known -> known.sharding().slotEpoch()).orElse(0);
      fenced = routing.filter(known -> known.sharding().ruleChange().isFenced()).isPresent();
      rule = routing.map(ClusterMap::sharding).orElse(Sharding.INITIAL).rule();
      next = routing.map(ClusterMap::sharding).orElse(Sharding.INITIAL).nextRule();
      routing.ifPresent(known -> {
        known.nodes().forEach(node -> byName.put(node.name(), node));
        known.groups().forEach(this::own);
        known
            .dataGroups()
            .forEach(
                group -> slotEpochs.put(group.name(), known.sharding().slotEpochOf(group.name())));
      });
    }

    SlotRule next(boolean expected) {
      return expected && !fenced ? rule.withHashTags(!rule.hashTags()) : next;
    }

    boolean places(RoutingKey key, SlotRule under, GroupRecord group) {
      return Objects.equals(group, bySlot[key.placement(under)]);
    }

    private void own(GroupRecord group) {
      for (int slot = group.firstSlot(); slot < group.endSlot(); slot++) {
        bySlot[slot] = group;
      }
    }
  }

  /** The failure of a request that needs a map before this node has one. */
  public static GroupUnavailableException noMember() {
    return new GroupUnavailableException("the node is not a member of a cluster yet");
  }
}
