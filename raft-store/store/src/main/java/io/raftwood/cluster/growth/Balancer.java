package io.raftwood.cluster.growth;

import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.raft.SlotRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The replica balancer. It spreads replicas by bytes until every active node is within a fifth of
 * the mean, as far as whole groups and free disk allow. Each move lowers the sum of the squared
 * loads, so the search ends.
 */
final class Balancer {
  private static final double TOLERANCE = 0.2;

  /** Small groups count by their slots: their measured size is mostly that of the memtables. */
  private static final long SLOT_BYTES_MIN = 64 << 10;

  private final Survey survey;
  private final int pinned;
  private final List<Piece> pieces = new ArrayList<>();
  private final Map<String, Long> loads = new LinkedHashMap<>();
  private final Map<String, Long> incoming = new HashMap<>();
  private Optional<String> shortage = Optional.empty();

  /** A target whose {@code voters} are being chosen; {@code holders} have its data already. */
  private record Piece(SlotRange slots, long bytes, List<String> holders, List<String> voters) {
    long weight() {
      return Balancer.weight(slots, bytes);
    }

    long copiedTo(String node) {
      return holders.contains(node) ? 0 : bytes;
    }
  }

  /** A replica goes to another node, which may give one {@code back}. */
  private record Move(Piece piece, String from, String to, Optional<Piece> back) {
    long weight() {
      return piece.weight() - back.map(Piece::weight).orElse(0L);
    }
  }

  /** Begins with {@code targets}, whose first {@code pinned} voters stay. */
  Balancer(Survey survey, List<Target> targets, int pinned) {
    this.survey = survey;
    this.pinned = pinned;
    survey.map().nodes().stream()
        .filter(NodeRecord::takesReplicas)
        .forEach(node -> loads.put(node.name(), 0L));
    for (Target target : targets) {
      Piece piece =
          new Piece(
              target.slots(),
              survey.bytes(target),
              target.groupIn(survey.map()).voters(),
              new ArrayList<>(target.voters()));
      pieces.add(piece);
      piece.voters().forEach(node -> count(piece, node, 1));
    }
  }

  static long weight(SlotRange slots, long bytes) {
    return Math.max(bytes, SLOT_BYTES_MIN * Survey.width(slots));
  }

  /** Gives groups the voters that they lack, and then moves replicas. */
  Balancer spread() {
    pieces.forEach(this::fill);
    for (Optional<Move> next = best(); next.isPresent(); next = best()) {
      Move move = next.get();
      transfer(move.piece(), move.from(), move.to());
      move.back().ifPresent(back -> transfer(back, move.to(), move.from()));
    }
    return this;
  }

  List<Target> targets() {
    return pieces.stream().map(piece -> new Target(piece.slots(), piece.voters())).toList();
  }

  boolean isBalanced() {
    return peak() <= (1 + TOLERANCE) * mean();
  }

  /** The load of the fullest node. */
  long peak() {
    return loads.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /** The lack of disk space that has prevented a move, if no node gets any replica. */
  Optional<String> shortage() {
    return shortage.filter(
        why -> pieces.stream().allMatch(piece -> piece.holders().containsAll(piece.voters())));
  }

  /** Why a node cannot take the replicas that it is given. */
  Optional<String> obstacle() {
    return pieces.stream()
        .flatMap(piece -> piece.voters().stream().filter(node -> !piece.holders().contains(node)))
        .flatMap(node -> survey.copyObstacle(node, incoming.get(node)).stream())
        .findFirst();
  }

  private double mean() {
    return loads.values().stream().mapToLong(Long::longValue).average().orElse(0);
  }

  private void fill(Piece piece) {
    for (int voters = piece.voters().size(); voters < InitialPlacement.DATA_VOTERS_MAX; voters++) {
      lightest(piece)
          .ifPresent(
              node -> {
                piece.voters().add(node);
                count(piece, node, 1);
              });
    }
  }

  private Optional<String> lightest(Piece piece) {
    return loads.keySet().stream()
        .sorted(Comparator.comparing(loads::get))
        .filter(node -> takes(node, piece))
        .findFirst();
  }

  private boolean takes(String node, Piece piece) {
    if (piece.voters().contains(node)) {
      return false;
    }
    Optional<String> obstacle =
        piece.holders().contains(node)
            ? Optional.empty()
            : survey.copyObstacle(node, incoming.getOrDefault(node, 0L) + piece.bytes());
    shortage = shortage.or(() -> obstacle);
    return obstacle.isEmpty();
  }

  /** An exchange costs two copies, so it is the last resort. */
  private Optional<Move> best() {
    return best(this::moves).or(() -> isBalanced() ? Optional.empty() : best(this::exchanges));
  }

  private Optional<Move> best(Function<Piece, Stream<Move>> candidates) {
    double mean = mean();
    return pieces.stream()
        .flatMap(candidates)
        .filter(
            move ->
                loads.get(move.from()) > (1 + TOLERANCE) * mean
                    || loads.get(move.to()) < (1 - TOLERANCE) * mean)
        // Sizes are approximate: a small gain is not worth a copy, and might be undone next time.
        .filter(move -> Math.min(move.weight(), gap(move)) > move.piece().weight() / 4)
        .filter(move -> takes(move.to(), move.piece()))
        .filter(move -> move.back().map(back -> takes(move.from(), back)).orElse(true))
        .max(Comparator.comparingDouble(move -> (double) move.weight() * gap(move)));
  }

  /** How far the receiver's load stays below the sender's former load. */
  private long gap(Move move) {
    return loads.get(move.from()) - loads.get(move.to()) - move.weight();
  }

  private Stream<Move> moves(Piece piece) {
    return lightest(piece).stream()
        .flatMap(to -> movable(piece).map(from -> new Move(piece, from, to, Optional.empty())));
  }

  private Stream<Move> exchanges(Piece piece) {
    List<Move> all = new ArrayList<>();
    for (String from : movable(piece).toList()) {
      for (Piece back : pieces) {
        movable(back).forEach(to -> all.add(new Move(piece, from, to, Optional.of(back))));
      }
    }
    return all.stream();
  }

  private Stream<String> movable(Piece piece) {
    return piece.voters().stream().skip(pinned).filter(loads::containsKey);
  }

  private void transfer(Piece piece, String from, String to) {
    piece.voters().remove(from);
    piece.voters().add(to);
    count(piece, from, -1);
    count(piece, to, 1);
  }

  private void count(Piece piece, String node, int sign) {
    loads.computeIfPresent(node, (name, load) -> load + sign * piece.weight());
    incoming.merge(node, sign * piece.copiedTo(node), Long::sum);
  }
}
