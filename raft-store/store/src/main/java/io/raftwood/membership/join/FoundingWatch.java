package io.raftwood.membership.join;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.NodeReportCodec;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from founding a cluster alone while another cluster lists it, as happens when the
 * first node of a grown cluster loses its disk. The node has nobody to ask, but the members send it
 * their reports twice a second, and those show where they are. Thread-safe.
 */
public final class FoundingWatch implements PeerService {
  private static final Logger LOG = LoggerFactory.getLogger(FoundingWatch.class);
  private static final Duration ASK_TIME = Duration.ofSeconds(3);

  private final HelloRequest hello;
  private final FormationPlan.Node self;
  private final PeerTransport transport;
  private final Set<NodeAddress> outstanding = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Optional<JoinOutcome.Refused>> outcome =
      new CompletableFuture<>();
  private volatile boolean over;

  /** For the node that introduces itself by {@code hello}. */
  public FoundingWatch(HelloRequest hello, PeerTransport transport) {
    this.hello = hello;
    this.self = hello.plan().node(hello.identity().name()).orElseThrow();
    this.transport = transport;
  }

  /** Whether the node would found a cluster without asking anybody. */
  public boolean isNeeded() {
    return hello.identity().phase() == FormationPhase.NEW && hello.plan().nodes().size() == 1;
  }

  /**
   * Completes with a refusal as soon as a cluster lists the node. Otherwise it completes empty,
   * once {@code later} has run its task and the last reply is in. Never fails.
   */
  public CompletableFuture<Optional<JoinOutcome.Refused>> listen(Executor later) {
    LOG.info("node '{}' is waiting for a cluster that lists it, before it founds one", self.name());
    later.execute(() -> {
      over = true;
      endIfIdle();
    });
    return outcome;
  }

  /** Takes a {@code REPORT}. */
  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    addresses(NodeReportCodec.decode(request)).forEach(this::ask);
    return CompletableFuture.completedFuture(Bytes.EMPTY);
  }

  private static Stream<NodeAddress> addresses(NodeReport report) {
    return report.replica(ClusterMap.META_GROUP).stream()
        .flatMap(meta -> Stream.concat(meta.voters().stream(), meta.learners().stream()))
        .map(peer -> new NodeAddress(peer.host(), peer.port()));
  }

  private void ask(NodeAddress address) {
    if (over
        || address.equals(self.raft())
        || outstanding.size() >= FormationPlan.NODES_MAX
        || !outstanding.add(address)) {
      return;
    }
    var unused =
        transport
            .call(address, PeerMessageKind.HELLO, HelloCodec.encode(hello), ASK_TIME)
            .thenApply(HelloCodec::decodeReply)
            .thenAccept(reply -> reply.map().filter(self::isListedIn).ifPresent(this::refuse))
            .whenComplete((done, failure) -> {
              outstanding.remove(address);
              endIfIdle();
            });
  }

  private void refuse(ClusterMap map) {
    outcome.complete(Optional.of(JoinRefusals.clusterExists(hello.identity(), map).outcome()));
  }

  private void endIfIdle() {
    if (over && outstanding.isEmpty()) {
      outcome.complete(Optional.empty());
    }
  }
}
