package io.raftwood.server.samples;

import io.raftwood.admin.NodeSample;
import io.raftwood.admin.NodeSample.Election;
import io.raftwood.admin.NodeSample.Gauges;
import io.raftwood.admin.NodeSample.Traffic;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Copies samples between nodes, so that a node's samples outlive its process. A node first asks
 * each peer for all that it has, and from then on for the peer's own new samples. Thread-safe; no
 * method blocks.
 */
final class SampleExchange implements PeerService {
  /** Less than a step, so that one request at most is in flight to a peer. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private static final Layout<Long> COUNT = f -> f.counter(count -> count);

  private static final Layout<Traffic> TRAFFIC =
      f ->
          new Traffic(
              f.counter(Traffic::millis),
              f.counter(Traffic::http),
              f.counter(Traffic::redis),
              f.counter(Traffic::failed),
              f.counter(Traffic::rejected),
              f.list(Traffic::latencies, COUNT));

  private static final Layout<Gauges> GAUGES =
      f ->
          new Gauges(
              f.counter(Gauges::lag),
              f.counter(Gauges::dataBytes),
              f.counter(Gauges::ledKeys),
              f.counter(Gauges::ledSlots),
              f.counter(Gauges::httpConnections),
              f.counter(Gauges::redisConnections),
              f.counter(Gauges::certificateExpires));

  private static final Layout<Election> ELECTION =
      f ->
          new Election(
              f.counter(Election::second), f.text(Election::group), f.counter(Election::term));

  private static final Layout<NodeSample> SAMPLE =
      f ->
          new NodeSample(
              f.field(NodeSample::node, ClusterFields.NAME),
              f.counter(NodeSample::second),
              f.field(NodeSample::traffic, TRAFFIC),
              f.field(NodeSample::gauges, GAUGES),
              f.list(NodeSample::elections, ELECTION, NodeSample.ELECTIONS_MAX));

  static final Layout<List<NodeSample>> RESPONSE =
      Layout.inFormat(1, f -> f.list(all -> all, SAMPLE));

  private static final Layout<Request> REQUEST =
      Layout.inFormat(
          1,
          f ->
              new Request(
                  f.field(Request::cluster, ClusterFields.ID), f.optional(Request::after, COUNT)));

  private final String self;
  private final SampleStore store;
  private final Supplier<Optional<ClusterMap>> cluster;
  private final PeerTransport transport;
  private final Set<String> copied = ConcurrentHashMap.newKeySet();

  /** Asks for the receiver's own samples {@code after} a time, or else for those of all nodes. */
  private record Request(String cluster, Optional<Long> after) {}

  SampleExchange(
      String self,
      SampleStore store,
      Supplier<Optional<ClusterMap>> cluster,
      PeerTransport transport) {
    this.self = self;
    this.store = store;
    this.cluster = cluster;
    this.transport = transport;
  }

  /** Fetches from all other nodes of {@code map}. The next call makes up for a failed request. */
  void fetch(ClusterMap map) {
    copied.removeIf(node -> map.node(node).isEmpty());
    for (NodeRecord peer : map.nodes()) {
      if (!peer.name().equals(self)) {
        Optional<Long> after = Optional.of(peer.name()).filter(copied::contains).map(store::newest);
        Bytes request = REQUEST.encode(new Request(map.clusterId(), after));
        var unused =
            transport
                .call(peer.raft(), PeerMessageKind.SAMPLES, request, TIMEOUT)
                .thenAccept(response -> {
                  store.add(RESPONSE.decode(response));
                  copied.add(peer.name());
                });
      }
    }
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes message) {
    Request request = REQUEST.decode(message);
    if (cluster.get().filter(map -> map.clusterId().equals(request.cluster)).isEmpty()) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException("not a member of cluster " + request.cluster));
    }
    List<NodeSample> samples =
        store.after(request.after.orElse(0L)).stream()
            .filter(sample -> request.after.isEmpty() || sample.node().equals(self))
            .toList();
    return CompletableFuture.completedFuture(RESPONSE.encode(samples));
  }
}
