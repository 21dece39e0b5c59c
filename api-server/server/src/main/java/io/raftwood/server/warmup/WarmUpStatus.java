package io.raftwood.server.warmup;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.HealthCheck;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.membership.report.WarmingNodes;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Publishes the warm-up state to load balancers, other nodes and monitoring. Thread-safe. */
public final class WarmUpStatus {
  private static final Duration TELL_TIME = Duration.ofSeconds(1);

  private final String self;
  private final BooleanSupplier warming;
  private final Supplier<List<NodeRecord>> nodes;
  private final StatusBoard board;

  /** Whether the node has called itself ready: another one that gets warm does not change that. */
  private volatile boolean serving;

  public WarmUpStatus(
      String self, BooleanSupplier warming, Supplier<List<NodeRecord>> nodes, StatusBoard board) {
    this.self = self;
    this.warming = warming;
    this.nodes = nodes;
    this.board = board;
  }

  /**
   * The other checks of {@code /readyz}, and one for the warm-up while that runs. It fails only if
   * clients have a warm node to go to: slow responses are better than none.
   */
  public List<HealthCheck> addTo(List<HealthCheck> others) {
    if (!warming.getAsBoolean()) {
      return others;
    }
    boolean needed = serving || nodes.get().stream().noneMatch(this::isAnotherWarmNode);
    if (needed && HealthCheck.passWithoutCache(others)) {
      serving = true;
    }
    List<HealthCheck> checks = new ArrayList<>(others);
    checks.add(
        new HealthCheck(
            "warm-up",
            needed,
            needed
                ? "in progress; the node already serves requests"
                : "in progress; other nodes are warm"));
    return checks;
  }

  /** Whether the node has called itself ready during its warm-up, as no other one was warm. */
  public boolean isServing() {
    return serving;
  }

  /** A node can catch up before the first report reaches it: an unheard node may be warm. */
  private boolean isAnotherWarmNode(NodeRecord node) {
    return !node.name().equals(self)
        && !node.isStandby()
        && board.mayBeUp(node.name())
        && !board.warming().contains(node.name());
  }

  /** Tells all nodes while this one warms up. */
  public void tell(PeerTransport transport) {
    if (warming.getAsBoolean()) {
      WarmingNodes.tell(self, nodes.get(), transport, TELL_TIME);
    }
  }

  public void register(PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("raftwood_warming_up")
        .help("1 while the node warms up after its start, then 0.")
        .callback(callback -> callback.call(warming.getAsBoolean() ? 1 : 0))
        .register(registry);
  }
}
