package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.check.FailoverCheck;
import io.raftwood.bench.torture.cluster.ObservedPlacement;
import io.raftwood.bench.torture.cluster.ObservedReplica;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.network.Links;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a fault works with.
 *
 * @param cluster the nodes
 * @param links between them
 * @param random all choices
 * @param length how long it should last
 * @param failovers is told how long groups were without a leader
 */
record FaultContext(
    TortureCluster cluster, Links links, Random random, Duration length, FailoverCheck failovers) {
  private static final Duration WHOLE_LIMIT = Duration.ofSeconds(60);

  /**
   * Waits until all nodes are ready, with all voters where they were at first.
   *
   * @throws FaultNotDoneException if they are not within a minute
   */
  void awaitWhole() throws FaultNotDoneException {
    if (!Waits.until(WHOLE_LIMIT, cluster::whole)) {
      throw new FaultNotDoneException("the nodes were not all there before it");
    }
  }

  /** Any node. */
  int anyNode() {
    return random.nextInt(cluster.size());
  }

  /** The leader of one of the data groups; any node if none is known. */
  int leader() {
    return cluster.leader(anyGroup()).orElseGet(this::anyNode);
  }

  /** A leader in two of three cases. */
  int oftenLeader() {
    return random.nextInt(3) < 2 ? leader() : anyNode();
  }

  /** One of the data groups. */
  String anyGroup() {
    List<ObservedPlacement> groups = cluster.placements().dataGroups();
    return groups.get(random.nextInt(groups.size())).group();
  }

  /** The data group with the longest log: clients notice most of what happens there. */
  String busiestGroup() {
    try {
      return cluster.replicas(anyNode()).stream()
          .filter(replica -> replica.group().startsWith("data-"))
          .max(Comparator.comparingLong(ObservedReplica::appliedIndex))
          .map(ObservedReplica::group)
          .orElseGet(this::anyGroup);
    } catch (IOException e) {
      return anyGroup();
    }
  }

  /**
   * Whether {@code group} takes a write, as it must within {@code limit} after {@code nodes} can
   * answer at all: on a busy machine that alone takes long.
   */
  boolean goesOn(String group, List<Integer> nodes, Duration limit) {
    for (int node : nodes) {
      Waits.until(TortureCluster.READY_LIMIT, () -> !cluster.replicas(node).isEmpty());
    }
    return Waits.until(limit, () -> cluster.largePuts().put(nodes.get(0), group, 0, 1));
  }

  /** A smallest majority of the nodes. */
  List<Integer> majority() {
    return allShuffled().subList(0, cluster.size() / 2 + 1);
  }

  /** All nodes, in random order. */
  List<Integer> allShuffled() {
    List<Integer> all =
        IntStream.range(0, cluster.size()).boxed().collect(Collectors.toCollection(ArrayList::new));
    Collections.shuffle(all, random);
    return all;
  }

  /** A node's name, or several. */
  String names(List<Integer> nodes) {
    return nodes.stream().sorted().map(cluster::name).collect(Collectors.joining(" "));
  }

  /** Lets the fault last. */
  void last() {
    Waits.pause(length);
  }

  /** Lets a random time up to {@code limit} pass. */
  void moment(Duration limit) {
    Waits.pause(Duration.ofMillis(random.nextInt((int) limit.toMillis() + 1)));
  }
}
