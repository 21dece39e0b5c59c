package io.raftwood.membership.join;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Fetches the cluster map from a member that reports a newer one, if the replica of the meta group
 * does not bring it. That replica cannot if only the newer map lists the leader: TLS refuses such a
 * leader, and it takes a node that does not report to it for down. {@link #tick} about every 500
 * ms, on one thread.
 */
public final class MapCatchUp {
  /** Replication is much faster, if it works. Also the time for which a reply is awaited. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final HelloRequest hello;
  private final ClusterDirectory directory;
  private final StatusBoard board;
  private final PeerTransport transport;
  private final LongSupplier nanoClock;

  /** When this node last had the newest map, or asked for it. */
  private long sinceNanos;

  private int turn;

  /** For the member that introduces itself by {@code hello}. */
  public MapCatchUp(
      HelloRequest hello,
      ClusterDirectory directory,
      StatusBoard board,
      PeerTransport transport,
      LongSupplier nanoClock) {
    this.hello = hello;
    this.directory = directory;
    this.board = board;
    this.transport = transport;
    this.nanoClock = nanoClock;
    this.sinceNanos = nanoClock.getAsLong();
  }

  /** Asks one of the members that have been ahead for a while, each in turn. */
  public void tick() {
    List<NodeRecord> ahead = directory.nodes().stream().filter(this::isAhead).toList();
    long now = nanoClock.getAsLong();
    if (ahead.isEmpty() || hearsListedLeader()) {
      sinceNanos = now;
    } else if (now - sinceNanos >= PATIENCE.toNanos()) {
      sinceNanos = now;
      turn = (turn + 1) % ahead.size();
      var unused =
          transport
              .call(
                  ahead.get(turn).raft(), PeerMessageKind.HELLO, HelloCodec.encode(hello), PATIENCE)
              .thenApply(HelloCodec::decodeReply)
              .thenAccept(
                  reply -> reply.map().filter(this::listsThisNode).ifPresent(directory::offer));
    }
  }

  /**
   * Such a leader gets this node's reports, and so replicates to it. Relying on that keeps what one
   * stale node was told from spreading.
   */
  private boolean hearsListedLeader() {
    return board
        .leader(ClusterMap.META_GROUP, StatusBoard.FRESH)
        .filter(leader -> lists(directory.map().orElseThrow(), leader.node(), leader.incarnation()))
        .isPresent();
  }

  private boolean isAhead(NodeRecord node) {
    return board
        .report(node.name(), StatusBoard.FRESH)
        .filter(report -> report.epoch() > directory.epoch())
        .isPresent();
  }

  /** A removal is for {@link RemovalWatch} to find. */
  private boolean listsThisNode(ClusterMap map) {
    return lists(map, hello.identity().name(), hello.identity().incarnation());
  }

  private static boolean lists(ClusterMap map, String name, String incarnation) {
    return map.node(name).filter(node -> node.incarnation().equals(incarnation)).isPresent();
  }
}
