package io.raftwood.membership.healing;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.membership.growth.Surveyor;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What the nodes that are up say about one that seems dead, and about their disks. A node that has
 * not replied is in neither map.
 *
 * @param hears by node: whether it has lately had a report from that one
 */
public record Testimony(Map<String, Boolean> hears, Map<String, NodeUsage> usages) {
  private static final Layout<Boolean> REPLY = Layout.inFormat(1, f -> f.flag(heard -> heard));
  private static final Layout<Question> QUESTION =
      Layout.inFormat(
          1,
          f ->
              new Question(
                  f.field(Question::node, ClusterFields.NAME),
                  f.varint(Question::withinMillis, 0, HealingPolicy.DURATION_MAX.toMillis())));

  private record Question(String node, long withinMillis) {}

  /** The service that replies by the reports on {@code board}. */
  public static PeerService service(StatusBoard board) {
    return request -> {
      Question question = QUESTION.decode(request);
      return CompletableFuture.completedFuture(
          REPLY.encode(
              board.report(question.node, Duration.ofMillis(question.withinMillis)).isPresent()));
    };
  }

  /** Asks {@code witnesses} whether they have heard {@code dead} within so long. Never fails. */
  static CompletableFuture<Testimony> gather(
      PeerTransport transport, List<NodeRecord> witnesses, String dead, long withinMillis) {
    Bytes question = QUESTION.encode(new Question(dead, withinMillis));
    return Surveyor.ask(transport, witnesses, PeerMessageKind.HEARD, question, REPLY)
        .thenCombine(Surveyor.usages(transport, witnesses), Testimony::new);
  }

  /** Why it does not show that all {@code witnesses} miss the node. */
  Optional<String> doubt(List<NodeRecord> witnesses) {
    for (NodeRecord witness : witnesses) {
      String name = witness.name();
      if (!hears.containsKey(name) || !usages.containsKey(name)) {
        return Optional.of(name + " does not reply");
      }
      if (hears.get(name)) {
        return Optional.of(name + " still hears it, so the network is partitioned");
      }
    }
    return Optional.empty();
  }
}
