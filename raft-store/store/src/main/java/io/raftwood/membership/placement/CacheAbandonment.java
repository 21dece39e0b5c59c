package io.raftwood.membership.placement;

import io.raftwood.admin.NodeChange;
import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.CacheVoter;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.placement.PlanRefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks an operator's request to give up the cache. Voters that are only cut off would go on
 * serving, so the operator must name each.
 */
record CacheAbandonment(ClusterMap map, GroupObserver groups, NodeChange.AbandonCache request) {
  /**
   * The cache in the epoch that is to end; empty if that has ended.
   *
   * @throws PlanRefusedException if the cache can go on, or cannot start anew
   */
  Optional<CacheGroup> epochToEnd() {
    CacheGroup cache =
        map.cache().groups().stream()
            .filter(group -> group.epoch() >= Math.max(1, request.epoch()))
            .findFirst()
            .orElseThrow(() ->
                new PlanRefusedException(
                    "epoch " + request.epoch() + " of the cache has not begun"));
    if (cache.epoch() > request.epoch()) {
      return Optional.empty();
    }
    if (!groups.cacheEnabled()) {
      throw new PlanRefusedException("the cache is switched off, and holds up no drain");
    }
    Set<String> live = groups.live(map);
    if (groups.leader(map, cache.name()).isPresent()
        || hasMajority(cache.seated(), live)
            && (cache.next().isEmpty() || hasMajority(cache.next(), live))) {
      throw new PlanRefusedException(
          "a majority of the cache's voters is up: drain or replace the lost nodes");
    }
    demandNamed(cache, live);
    return Optional.of(cache);
  }

  private boolean hasMajority(List<CacheVoter> seats, Set<String> live) {
    return 2
            * seats.stream()
                .filter(seat -> map.cache().present(seat) && live.contains(seat.node()))
                .count()
        > seats.size();
  }

  private void demandNamed(CacheGroup cache, Set<String> live) {
    for (String node : request.lost()) {
      if (map.node(node).isEmpty()) {
        throw PlanRefusedException.noNode(node);
      }
      if (live.contains(node)) {
        throw new PlanRefusedException("node " + node + " is up");
      }
    }
    List<String> unnamed =
        Stream.concat(cache.seated().stream(), cache.next().stream())
            .filter(map.cache()::present)
            .map(CacheVoter::node)
            .filter(node -> !live.contains(node) && !request.lost().contains(node))
            .distinct()
            .toList();
    if (!unnamed.isEmpty()) {
      throw new PlanRefusedException(
          "more voters of the cache are down: start "
              + String.join(", ", unnamed)
              + ", or name them as lost too");
    }
  }
}
