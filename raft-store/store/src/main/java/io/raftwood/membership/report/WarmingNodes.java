package io.raftwood.membership.report;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The nodes that were just started and are still slow. Such a node says so with each report, in a
 * message of its own. A node that sends none counts as warm. Thread-safe; no method blocks.
 */
public final class WarmingNodes implements PeerService {
  /** How long a node counts as warming after it has said so: the time of three reports. */
  static final Duration MEMORY = Duration.ofMillis(1500);

  private static final int FORMAT = 1;

  private final LongSupplier nanoClock;
  private final Map<String, Long> heardNanos = new ConcurrentHashMap<>();

  WarmingNodes(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** What the node called {@code node} sends while it warms up. */
  public static Bytes message(String node) {
    return new ByteWriter(2 + node.length()).u8(FORMAT).text(node).toBytes();
  }

  /** Sends the message of {@code self} to {@code nodes}; failures are ignored. */
  public static void tell(
      String self, List<NodeRecord> nodes, PeerTransport transport, Duration timeout) {
    for (NodeRecord node : nodes) {
      var unused = transport.call(node.raft(), PeerMessageKind.WARMING, message(self), timeout);
    }
  }

  /** Whether {@code node} has said lately that it warms up. */
  public boolean contains(String node) {
    Long heard = heardNanos.get(node);
    return heard != null && isRecent(heard);
  }

  private boolean isRecent(long nanos) {
    return nanoClock.getAsLong() - nanos < MEMORY.toNanos();
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serve(Optional.empty(), request);
  }

  @Override
  public CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    ByteReader in = new ByteReader(request);
    ClusterFields.expectFormat(in, FORMAT);
    String node = ClusterFields.NAME.read(in);
    in.expectEnd();
    return PeerService.refusal(sender, node).orElseGet(() -> heard(node));
  }

  private CompletableFuture<Bytes> heard(String node) {
    heardNanos.values().removeIf(nanos -> !isRecent(nanos));
    heardNanos.put(node, nanoClock.getAsLong());
    return CompletableFuture.completedFuture(Bytes.EMPTY);
  }
}
