package io.raftwood.membership.level;

import io.raftwood.admin.LevelReport;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.level.FeatureLevel;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The feature levels that the cluster's members last reported. Thread-safe; no method blocks. */
public final class MemberLevels {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The error text of a node that does not know this message kind. */
  private static final String NOT_SERVED = "is not served";

  private final PeerTransport transport;
  private final Map<String, Heard> heard = new ConcurrentHashMap<>();

  public MemberLevels(PeerTransport transport) {
    this.transport = transport;
  }

  /**
   * What was last heard of a node.
   *
   * @param reply its last reply. What a disk has noted stays true while its node is down
   * @param failure why it did not reply to the last question; empty if it did
   */
  private record Heard(Optional<LevelResponse> reply, String failure) {}

  /** Has all members of {@code map} note {@code level}. */
  CompletableFuture<Void> ask(ClusterMap map, int level) {
    return CompletableFuture.allOf(
        map.nodes().stream()
            .filter(NodeRecord::registered)
            .map(node -> ask(map.clusterId(), node, level))
            .toArray(CompletableFuture<?>[]::new));
  }

  /** Asks all members of {@code map} for their levels. */
  public void refresh(ClusterMap map) {
    var unused = ask(map, FeatureLevel.OLDEST_SERVED);
  }

  /** Whether a member of {@code map} has said that it has not noted the newest level. */
  public boolean anyLacksNewest(ClusterMap map) {
    return map.nodes().stream()
        .flatMap(node -> reply(node).stream())
        .anyMatch(said -> said.noted() < FeatureLevel.NEWEST);
  }

  /** Has {@code node} note {@code level}; what came of it shows in the other methods. */
  CompletableFuture<Optional<LevelResponse>> ask(String clusterId, NodeRecord node, int level) {
    Bytes question = new LevelRequest(clusterId, level).encode();
    return transport
        .call(node.raft(), PeerMessageKind.FEATURE_LEVEL, question, TIMEOUT)
        .thenApply(LevelResponse::decode)
        .handle((reply, failure) -> {
          if (failure == null) {
            heard.put(node.name(), new Heard(Optional.of(reply), ""));
            return Optional.of(reply);
          }
          String why = String.valueOf(failure.getMessage());
          heard.compute(
              node.name(),
              (name, before) -> new Heard(before == null ? Optional.empty() : before.reply(), why));
          return Optional.empty();
        });
  }

  /** Whether {@code node} last said that its build knows no feature levels. */
  private boolean knowsNone(String node) {
    Heard last = heard.get(node);
    return last != null && last.failure().contains(NOT_SERVED);
  }

  /** Whether the node called {@code node} replied to the last question. */
  boolean answers(String node) {
    Heard last = heard.get(node);
    return last != null && last.failure().isEmpty();
  }

  /** The members of {@code map} that run an earlier release, and could serve below the floor. */
  List<String> belowFloor(ClusterMap map) {
    return map.nodes().stream().map(NodeRecord::name).filter(this::isBelowFloor).toList();
  }

  private boolean isBelowFloor(String node) {
    return knowsNone(node)
        || answers(node)
            && heard
                .get(node)
                .reply()
                .filter(said ->
                    said.newest() < FeatureLevel.NEWEST
                        && said.noted() < FeatureLevel.OLDEST_SERVED)
                .isPresent();
  }

  /** The level that every member of {@code map} has noted on its present disk. */
  int notedByAll(ClusterMap map) {
    return map.nodes().stream()
        .filter(NodeRecord::registered)
        .mapToInt(node -> reply(node).map(LevelResponse::noted).orElse(FeatureLevel.FIRST))
        .min()
        .orElse(FeatureLevel.FIRST);
  }

  /** For how long every member of {@code map} has read {@code level}; zero if one does not now. */
  Duration knownByAll(ClusterMap map, int level) {
    long seconds =
        map.nodes().stream()
            .filter(NodeRecord::registered)
            .mapToLong(node ->
                reply(node)
                    .filter(reply -> failure(node).isEmpty() && reply.newest() >= level)
                    .map(LevelResponse::secondsKnown)
                    .orElse(0L))
            .min()
            .orElse(0);
    return Duration.ofSeconds(seconds);
  }

  private Optional<LevelResponse> reply(NodeRecord node) {
    return Optional.ofNullable(heard.get(node.name()))
        .flatMap(Heard::reply)
        .filter(reply -> reply.incarnation().equals(node.incarnation()));
  }

  private String failure(NodeRecord node) {
    return Optional.ofNullable(heard.get(node.name())).map(Heard::failure).orElse("");
  }

  /** The members of {@code map}, and what keeps each from {@code level} if that is to come. */
  List<LevelReport.Node> report(ClusterMap map, int level, int present) {
    return map.nodes().stream()
        .filter(NodeRecord::registered)
        .map(node ->
            new LevelReport.Node(
                node.name(),
                reply(node).map(LevelResponse::newest).orElse(0),
                present >= level ? Optional.empty() : obstacle(node, level)))
        .toList();
  }

  private Optional<String> obstacle(NodeRecord node, int level) {
    Optional<LevelResponse> reply = reply(node);
    if (reply.filter(said -> said.noted() >= level).isPresent()) {
      return Optional.empty();
    }
    if (knowsNone(node.name())) {
      return Optional.of("its build knows no feature levels: upgrade it");
    }
    if (!failure(node).isEmpty() || reply.isEmpty()) {
      return Optional.of("it does not answer: start it, or remove it from the cluster");
    }
    return reply.get().newest() < level
        ? Optional.of("its build knows levels up to " + reply.get().newest() + ": upgrade it")
        : Optional.empty();
  }
}
