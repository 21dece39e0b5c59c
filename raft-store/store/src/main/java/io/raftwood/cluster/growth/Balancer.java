package io.raftwood.cluster.growth;

import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.placement.Swap;
import io.raftwood.cluster.placement.ZoneRule;
import io.raftwood.slot.SlotRange;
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
  private final ZoneRule zones;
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
    this.zones = new ZoneRule(survey.map());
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

  /** Gives groups the voters and the zones that they lack, and then moves replicas. */
  Balancer spread() {
    pieces.forEach(this::fill);
    pieces.forEach(this::repair);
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
    return loads.keySet().stream()
        .allMatch(node -> loads.get(node) <= (1 + TOLERANCE) * mean(node, node));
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

  /** The rule gives each zone its part whatever its size, so two of its nodes go by its mean. */
  private double mean(String one, String other) {
    String zone = zones.zoneOf(one);
    boolean within = !zone.isEmpty() && zone.equals(zones.zoneOf(other)) && zones.needsEachZone();
    return loads.entrySet().stream()
        .filter(node -> !within || zones.zoneOf(node.getKey()).equals(zone))
        .mapToLong(Map.Entry::getValue)
        .average()
        .orElse(0);
  }

  private void repair(Piece piece) {
    for (int excess = zones.excess(piece.voters()); excess > 0; excess--) {
      Swap.best(
              movable(piece),
              loads.keySet().stream(),
              Comparator.comparing(loads::get),
              (from, to) -> zones.gainsBy(piece.voters(), from, to) && takes(to, piece))
          .ifPresent(swap -> transfer(piece, swap.from(), swap.to()));
    }
  }

  private void fill(Piece piece) {
    for (int voters = piece.voters().size(); voters < InitialPlacement.DATA_VOTERS_MAX; voters++) {
      lightest(piece, "")
          .ifPresent(node -> {
            piece.voters().add(node);
            count(piece, node, 1);
          });
    }
  }

  /** Among the nodes that suit the zones best in place of {@code from}. */
  private Optional<String> lightest(Piece piece, String from) {
    Comparator<String> byLoad = Comparator.comparing(loads::get);
    return loads.keySet().stream()
        .sorted(
            zones.zoneOf(piece.voters().get(0)).isEmpty()
                ? byLoad
                : Comparator.<String>comparingInt(
                        node -> zones.excessAfter(piece.voters(), from, node))
                    .thenComparing(byLoad))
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
    return pieces.stream()
        .flatMap(candidates)
        // Sizes are approximate: a small gain is not worth a copy, and might be undone next time.
        .filter(move -> Math.min(move.weight(), gap(move)) > move.piece().weight() / 4)
        .filter(move -> isNeeded(move) && keepsZones(move))
        .filter(move -> takes(move.to(), move.piece()))
        .filter(move -> move.back().map(back -> takes(move.from(), back)).orElse(true))
        .max(Comparator.comparingDouble(move -> (double) move.weight() * gap(move)));
  }

  private boolean isNeeded(Move move) {
    double mean = mean(move.from(), move.to());
    return loads.get(move.from()) > (1 + TOLERANCE) * mean
        || loads.get(move.to()) < (1 - TOLERANCE) * mean;
  }

  private boolean keepsZones(Move move) {
    return !zones.losesBy(move.piece().voters(), move.from(), move.to())
        && move.back()
            .map(back -> !zones.losesBy(back.voters(), move.to(), move.from()))
            .orElse(true);
  }

  /** How far the receiver's load stays below the sender's former load. */
  private long gap(Move move) {
    return loads.get(move.from()) - loads.get(move.to()) - move.weight();
  }

  private Stream<Move> moves(Piece piece) {
    return movable(piece)
        .flatMap(from ->
            lightest(piece, from).map(to -> new Move(piece, from, to, Optional.empty())).stream());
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
