package io.raftwood.server.samples;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.concurrent.Daemons;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.top.ClusterTop;
import io.raftwood.top.Cost;
import io.raftwood.top.CostTable;
import io.raftwood.top.CostTable.Row;
import io.raftwood.top.RequestSampler;
import io.raftwood.top.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Asks all nodes for their sampled requests, and answers them.
 *
 * @param executor for adding up, which takes too long for a network thread
 */
public record TopExchange(
    String self,
    RequestSampler sampler,
    Supplier<Optional<ClusterMap>> cluster,
    PeerTransport transport,
    Executor executor)
    implements ClusterTop, PeerService {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int WAITING_MAX = 256;

  private static final Layout<Subject> SUBJECT =
      f ->
          new Subject(
              f.oneOf(Subject::kind, List.of(Subject.Kind.values())),
              f.u8(subject -> subject.database() + 1) - 1,
              f.sized(Subject::name));
  private static final Layout<Cost> COST =
      f ->
          new Cost(
              f.counter(Cost::requests),
              f.counter(Cost::bytesIn),
              f.counter(Cost::bytesOut),
              f.counter(Cost::nanos));
  private static final Layout<Row> ROW =
      f -> new Row(f.field(Row::subject, SUBJECT), f.field(Row::cost, COST));
  static final Layout<List<Row>> RESPONSE = Layout.inFormat(1, f -> f.list(all -> all, ROW));
  private static final Layout<Request> REQUEST =
      Layout.inFormat(
          1,
          f ->
              new Request(
                  f.field(Request::cluster, ClusterFields.ID),
                  f.count(Request::seconds, 1, RequestSampler.KEPT_SECONDS)));

  private record Request(String cluster, int seconds) {}

  /** With a thread of its own: the shared pools are full when an operator asks why. */
  public TopExchange(
      String self,
      RequestSampler sampler,
      Supplier<Optional<ClusterMap>> cluster,
      PeerTransport transport) {
    this(
        self,
        sampler,
        cluster,
        transport,
        Daemons.pool("top", 1, new ArrayBlockingQueue<>(WAITING_MAX)));
  }

  @Override
  public CompletableFuture<Report> collect(int seconds) {
    Optional<ClusterMap> map = cluster.get();
    if (map.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    Bytes request = REQUEST.encode(new Request(map.get().clusterId(), seconds));

    Map<String, CompletableFuture<List<Row>>> asked = new TreeMap<>();
    for (NodeRecord node : map.get().nodes()) {
      if (node.name().equals(self)) {
        asked.put(self, own(seconds));
      } else {
        asked.put(
            node.name(),
            transport
                .call(node.raft(), PeerMessageKind.TOP, request, TIMEOUT)
                .thenApply(RESPONSE::decode));
      }
    }
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
        .handleAsync((done, failure) -> sum(asked), executor);
  }

  private static Report sum(Map<String, CompletableFuture<List<Row>>> replies) {
    Map<String, String> missing = new TreeMap<>();
    CostTable costs = new CostTable();
    replies.forEach((node, rows) -> {
      if (rows.isCompletedExceptionally()) {
        missing.put(node, "does not respond");
      } else {
        costs.addNode(node, rows.join());
      }
    });
    return new Report(costs, missing);
  }

  private CompletableFuture<List<Row>> own(int seconds) {
    return CompletableFuture.supplyAsync(() -> sampler.last(seconds, System.nanoTime()), executor);
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes message) {
    Request request = REQUEST.decode(message);
    if (cluster.get().filter(map -> map.clusterId().equals(request.cluster)).isEmpty()) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException("not a member of cluster " + request.cluster));
    }
    return own(request.seconds).thenApply(RESPONSE::encode);
  }
}
