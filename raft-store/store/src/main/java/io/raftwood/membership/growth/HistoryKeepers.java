package io.raftwood.membership.growth;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.level.Feature;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * Finds out whether any node keeps history: one is enough to save a past moment. Thread-safe.
 *
 * @param here whether this node does
 * @param level the cluster's feature level
 */
public record HistoryKeepers(boolean here, Surveyor surveyor, IntSupplier level)
    implements PeerService {
  private static final Layout<Boolean> REPLY = Layout.inFormat(1, f -> f.flag(keeps -> keeps));

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return CompletableFuture.completedFuture(REPLY.encode(here));
  }

  /** Asks the nodes that are up; never fails. */
  public CompletableFuture<Boolean> any() {
    if (here || !Feature.HISTORY_GUARD.isEnabledAt(level.getAsInt())) {
      return CompletableFuture.completedFuture(here);
    }
    List<NodeRecord> nodes =
        surveyor.groups().directory().map().map(surveyor.groups()::livePrimaries).orElse(List.of());
    return Surveyor.ask(
            surveyor.transport(), nodes, PeerMessageKind.KEEPS_HISTORY, Bytes.EMPTY, REPLY)
        .thenApplyAsync(replies -> replies.containsValue(true), surveyor.executor());
  }
}
