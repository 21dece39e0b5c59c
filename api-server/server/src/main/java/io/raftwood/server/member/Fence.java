package io.raftwood.server.member;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.join.LinesFile;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.raft.time.WallClocks;
import io.raftwood.server.replica.NodeExits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Ends this node for good when another cluster has succeeded its own: both would take writes. Every
 * request to a node of that cluster reveals it. When a whole site returns, its nodes ask their
 * standbys before they start a replica.
 */
public final class Fence {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private final DataDirectory data;
  private final PeerTransport transport;
  private final NodeExits exits;

  /** The ID of the cluster that was succeeded. A recovery of this disk gives it another. */
  private final LinesFile mark;

  /** The epoch of a map, and the Raft addresses of its standbys. Replicas know the map too late. */
  private final LinesFile standbys;

  private volatile List<String> noted;

  public Fence(DataDirectory data, JRaftRuntime runtime, NodeExits exits) {
    this.data = data;
    this.exits = exits;
    transport = runtime.transport();
    mark = new LinesFile(data.path().resolve("fenced"));
    standbys = new LinesFile(data.path().resolve("standbys"));
    noted = standbys.read();
  }

  /** Ends the process, and refuses later starts. */
  public synchronized void raise() {
    try {
      mark.write(List.of(data.current().clusterId().orElseThrow()));
    } finally {
      exits.refused(refusal());
    }
  }

  /** Runs {@code handshake} unless this node is fenced. */
  public CompletableFuture<JoinOutcome> admit(Supplier<CompletableFuture<JoinOutcome>> handshake) {
    if (data.current().clusterId().filter(mark.read()::contains).isPresent()) {
      return CompletableFuture.completedFuture(refusal());
    }
    CompletableFuture<?> asked =
        CompletableFuture.allOf(
            noted.stream().skip(1).map(this::ask).toArray(CompletableFuture<?>[]::new));
    // A member that has told its map runs, and so has asked already.
    return handshake
        .get()
        .thenCompose(outcome ->
            outcome instanceof JoinOutcome.Joined member && member.map().isPresent()
                ? CompletableFuture.completedFuture(outcome)
                : asked.handle((_, _) -> outcome));
  }

  /** Only a refusal matters, so the cheapest request will do. */
  private CompletableFuture<Bytes> ask(String address) {
    return transport.call(
        NodeAddress.parse(address), PeerMessageKind.WALL_CLOCK, WallClocks.QUESTION, PATIENCE);
  }

  /** Notes the standbys of {@code map} for the next start. Blocks; for one thread. */
  public void follow(ClusterMap map) {
    List<String> addresses = map.standbys().stream().map(node -> node.raft().toString()).toList();
    // A start goes through older maps again.
    boolean newer = noted.isEmpty() || map.epoch() > Long.parseLong(noted.getFirst());
    if (newer && !addresses.equals(noted.stream().skip(1).toList())) {
      noted = Stream.concat(Stream.of(Long.toString(map.epoch())), addresses.stream()).toList();
      standbys.write(noted);
    }
  }

  private JoinOutcome.Refused refusal() {
    NodeIdentity self = data.current();
    return new JoinOutcome.Refused(
        JoinOutcome.Reason.FENCED,
        ("cluster %s has been succeeded by another, so node '%s' serves no more:"
                + " to use it there, see docs/operations/site-loss.md, Failing back")
            .formatted(self.clusterId().orElseThrow(), self.name()));
  }
}
