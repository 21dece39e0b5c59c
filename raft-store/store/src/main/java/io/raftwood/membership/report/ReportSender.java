package io.raftwood.membership.report;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Sends this node's status report to every other node and to its own board. {@link #tick} about
 * every 500 ms, on one thread, once all replicas are started: a group missing from a report counts
 * as no longer hosted.
 */
public final class ReportSender {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Shorter by the tick that a rest takes, so that the next report is still in time. */
  private static final Duration RESTING_TIMEOUT = Duration.ofMillis(1500);

  private final Supplier<NodeReport> report;
  private final StatusBoard board;
  private final Supplier<Map<String, NodeAddress>> others;
  private final PeerTransport transport;
  private final Set<String> outstanding = ConcurrentHashMap.newKeySet();
  private Optional<NodeReport> justSent = Optional.empty();

  /** Whether some node has been skipped, or has failed to reply, since the last tick. */
  private final AtomicBoolean missed = new AtomicBoolean();

  /**
   * Reports what {@code report} says.
   *
   * @param others the Raft addresses of the other nodes, by name
   */
  public ReportSender(
      Supplier<NodeReport> report,
      StatusBoard board,
      Supplier<Map<String, NodeAddress>> others,
      PeerTransport transport) {
    this.report = report;
    this.board = board;
    this.others = others;
    this.transport = transport;
  }

  /**
   * Reports once; skips nodes that have not replied to the last report yet.
   *
   * @param mayRest whether every second report without news may be left out
   */
  public void tick(boolean mayRest) {
    NodeReport now = report.get();
    board.accept(now);
    boolean allHaveIt = outstanding.isEmpty() && !missed.getAndSet(false);
    boolean rests = mayRest && allHaveIt && justSent.filter(last -> !isNews(last, now)).isPresent();
    justSent = rests ? Optional.empty() : Optional.of(now);
    if (!rests) {
      send(now, mayRest ? RESTING_TIMEOUT : TIMEOUT);
    }
  }

  /** The free bytes of a shared disk change all the time, and can wait. */
  private static boolean isNews(NodeReport last, NodeReport now) {
    return last.epoch() != now.epoch()
        || !last.replicas().equals(now.replicas())
        || last.figures().space() != now.figures().space();
  }

  private void send(NodeReport now, Duration timeout) {
    Bytes encoded = NodeReportCodec.encode(now);
    others
        .get()
        .forEach((name, address) -> {
          if (outstanding.add(name)) {
            transport
                .call(address, PeerMessageKind.REPORT, encoded, timeout)
                .whenComplete((reply, failure) -> {
                  missed.compareAndSet(false, failure != null);
                  outstanding.remove(name);
                });
          } else {
            missed.set(true);
          }
        });
  }
}
