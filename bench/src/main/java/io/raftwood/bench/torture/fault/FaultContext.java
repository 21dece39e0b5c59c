package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.check.FailoverCheck;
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
 * The context of one fault.
 *
 * @param random the source of all choices
 * @param length how long the fault should last
 * @param failovers records how long groups were without a leader
 */
record FaultContext(
    TortureCluster cluster, Links links, Random random, Duration length, FailoverCheck failovers) {
  private static final Duration WHOLE_LIMIT = Duration.ofSeconds(60);

  /**
   * Waits until all nodes are ready, and all groups have their original voters.
   *
   * @throws FaultNotDoneException if they are not within a minute
   */
  void awaitWhole() throws FaultNotDoneException {
    if (!Waits.until(WHOLE_LIMIT, cluster::whole)) {
      throw new FaultNotDoneException("the nodes were not all there before it");
    }
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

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

  String anyGroup() {
    return any(cluster.placements().dataGroups()).group();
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
   * Whether {@code group} accepts a write within {@code limit}. The limit starts once {@code nodes}
   * respond at all, which alone takes long on a busy machine.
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

  /** Waits for the length of the fault. */
  void last() {
    Waits.pause(length);
  }

  /** Waits for a random time of up to {@code limit}. */
  void moment(Duration limit) {
    Waits.pause(Duration.ofMillis(random.nextInt((int) limit.toMillis() + 1)));
  }
}
