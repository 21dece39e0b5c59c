package io.raftwood.membership.growth;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.GrowthPath;
import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.cluster.growth.SplitGuard;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Asks all live nodes but standbys for their {@link NodeUsage}. Only on demand, so a cluster that
 * does not grow sends nothing. Thread-safe; nothing blocks.
 *
 * @param executor where surveys complete: planning is too much work for a network thread
 * @param level the cluster's feature level
 */
public record Surveyor(
    GroupObserver groups,
    PeerTransport transport,
    GuardClient guard,
    CensusTaker censuses,
    Executor executor,
    IntSupplier level) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Its format has a list, which is always empty. */
  private static final Bytes REQUEST = Bytes.of(1, 0);

  /** The service that replies to a survey with {@code usage}. */
  public static PeerService service(Supplier<NodeUsage> usage) {
    return request -> {
      if (!request.equals(REQUEST)) {
        throw new MalformedBytesException("a survey has no such request");
      }
      return CompletableFuture.completedFuture(NodeUsage.LAYOUT.encode(usage.get()));
    };
  }

  /** Surveys the cluster for the splits that are planned in {@code map}. */
  CompletableFuture<Survey> survey(ClusterMap map) {
    return survey(map, !GrowthPath.of(map).splits().isEmpty());
  }

  /** Takes a census only where that matters: for a split, or with pins. */
  CompletableFuture<Survey> survey(ClusterMap map, boolean splits) {
    CompletableFuture<SplitGuard> seen = currentGuard(map);
    CompletableFuture<Census> census =
        splits || !map.sharding().rule().pins().isEmpty()
            ? censuses.take()
            : CompletableFuture.completedFuture(new Census(map, List.of(), List.of()));
    return usages(transport, groups.livePrimaries(map))
        .thenCompose(usages ->
            census.thenCombineAsync(
                seen, (sizes, known) -> observed(map, usages, known, sizes), executor));
  }

  /** The usage of those {@code nodes} that reply, by name. */
  public static CompletableFuture<Map<String, NodeUsage>> usages(
      PeerTransport transport, List<NodeRecord> nodes) {
    return ask(transport, nodes, PeerMessageKind.USAGE, REQUEST, NodeUsage.LAYOUT);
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
                .map(node ->
                    transport
                        .call(node.raft(), kind, request, TIMEOUT)
                        .thenAccept(bytes -> replies.put(node.name(), reply.decode(bytes))))
                .toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> replies);
  }

  /** Has all live nodes store their counts in the split guard; tells whether all did. */
  CompletableFuture<Boolean> flushGuard(ClusterMap map) {
    return CompletableFuture.allOf(
            groups.livePrimaries(map).stream()
                .map(node ->
                    transport.call(node.raft(), PeerMessageKind.GUARD_FLUSH, Bytes.EMPTY, TIMEOUT))
                .toArray(CompletableFuture<?>[]::new))
        .handle((done, failure) -> failure == null);
  }

  private CompletableFuture<SplitGuard> currentGuard(ClusterMap map) {
    return flushGuard(map)
        .thenCompose(all ->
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
    return new Survey(map, nodes, leaders, placed, seen, census, level.getAsInt());
  }
}
