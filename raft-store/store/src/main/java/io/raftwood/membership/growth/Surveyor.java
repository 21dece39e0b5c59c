package io.raftwood.membership.growth;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.GrowthPath;
import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.cluster.growth.SplitGuard;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.level.Feature;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Slot;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Asks all live nodes for their {@link NodeUsage}. Only on demand, so a cluster that does not grow
 * sends nothing. Thread-safe; nothing blocks.
 *
 * @param level the cluster's feature level
 * @param guard used from its feature level on; below it, each node reports its own counts
 * @param executor where surveys complete: planning is too much work for a network thread
 */
public record Surveyor(
    GroupObserver groups,
    PeerTransport transport,
    IntSupplier level,
    GuardClient guard,
    CensusTaker censuses,
    Executor executor) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Layout<Integer> CUT = f -> f.count(Integer::longValue, 1, Slot.COUNT - 1);
  private static final Layout<List<Integer>> CUTS =
      Layout.inFormat(1, f -> f.list(cuts -> cuts, CUT, Slot.COUNT));

  /** The service that replies to a survey with {@code usage} for the requested cuts. */
  public static PeerService service(Function<List<Integer>, NodeUsage> usage) {
    return request ->
        CompletableFuture.completedFuture(
            NodeUsage.LAYOUT.encode(usage.apply(CUTS.decode(request))));
  }

  /** Surveys the cluster, including the requests that cross the cuts planned in {@code map}. */
  CompletableFuture<Survey> survey(ClusterMap map) {
    return survey(map, GrowthPath.of(map).splits().stream().map(GroupSplit::cut).toList());
  }

  CompletableFuture<Survey> survey(ClusterMap map, List<Integer> cuts) {
    Set<String> asked = Feature.SPLITS.isEnabledAt(level.getAsInt()) ? groups.live(map) : Set.of();
    boolean stored = storesGuard();
    CompletableFuture<SplitGuard> seen =
        stored ? currentGuard(map) : CompletableFuture.completedFuture(SplitGuard.EMPTY);
    CompletableFuture<Census> census =
        stored && !(cuts.isEmpty() && map.sharding().rule().pins().isEmpty())
            ? censuses.take()
            : CompletableFuture.completedFuture(new Census(map, List.of(), List.of()));
    List<NodeRecord> nodes =
        map.nodes().stream().filter(node -> asked.contains(node.name())).toList();
    return usages(transport, nodes, stored ? List.of() : cuts)
        .thenCompose(
            usages ->
                census.thenCombineAsync(
                    seen, (sizes, known) -> observed(map, usages, known, sizes), executor));
  }

  /** The usage of those {@code nodes} that reply, by name. */
  public static CompletableFuture<Map<String, NodeUsage>> usages(
      PeerTransport transport, List<NodeRecord> nodes, List<Integer> cuts) {
    return ask(transport, nodes, PeerMessageKind.USAGE, CUTS.encode(cuts), NodeUsage.LAYOUT);
  }

  /** The replies of {@code nodes}, by name; a node that fails to reply is missing. */
  public static <T> CompletableFuture<Map<String, T>> ask(
      PeerTransport transport,
      List<NodeRecord> nodes,
      PeerMessageKind kind,
      Bytes request,
      Layout<T> reply) {
    Map<String, T> replies = new ConcurrentHashMap<>();
    return CompletableFuture.allOf(
            nodes.stream()
                .map(
                    node ->
                        transport
                            .call(node.raft(), kind, request, TIMEOUT)
                            .thenAccept(bytes -> replies.put(node.name(), reply.decode(bytes))))
                .toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> replies);
  }

  /** Whether the feature level lets the meta group store the split guard. */
  boolean storesGuard() {
    return Feature.SPLIT_GUARD.isEnabledAt(level.getAsInt());
  }

  /** Has all live nodes store their counts in the split guard; tells whether all did. */
  CompletableFuture<Boolean> flushGuard(ClusterMap map) {
    Set<String> live = groups.live(map);
    return CompletableFuture.allOf(
            map.nodes().stream()
                .filter(node -> live.contains(node.name()))
                .map(
                    node ->
                        transport.call(
                            node.raft(), PeerMessageKind.GUARD_FLUSH, Bytes.EMPTY, TIMEOUT))
                .toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> failure == null);
  }

  private CompletableFuture<SplitGuard> currentGuard(ClusterMap map) {
    return flushGuard(map)
        .thenCompose(
            all ->
                guard
                    .read()
                    .thenApply(
                        read -> all ? read : read.lacking("a node has not reported its requests")))
        .exceptionally(failure -> SplitGuard.EMPTY.lacking("the meta group does not respond"));
  }

  private Survey observed(
      ClusterMap map, Map<String, NodeUsage> nodes, SplitGuard seen, Census census) {
    Map<String, String> leaders = new HashMap<>();
    Set<String> placed = new HashSet<>();
    for (GroupRecord group : map.dataGroups()) {
      groups.leader(map, group.name()).ifPresent(node -> leaders.put(group.name(), node.name()));
      if (groups.placed(map, group.name())) {
        placed.add(group.name());
      }
    }
    return new Survey(map, nodes, leaders, placed, seen, census);
  }
}
