package io.raftwood.redis.machine.geo;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.ScoreOrder;
import io.raftwood.kv.object.ScoredMembers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.machine.zset.SortedSetWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/** Executes one {@link GeoQuery}. */
final class GeoSearch {
  private final CommandContext context;
  private final GeoQuery query;
  private final WorkLimit limit;
  private final Comparator<Match> order;

  /** The best matches so far, with the worst at the head. */
  private final PriorityQueue<Match> kept;

  private int matched;

  /**
   * A member within the shape.
   *
   * @param sequence how many were found before it; it decides between equal distances
   */
  private record Match(Bytes member, double score, double meters, int sequence) {}

  GeoSearch(CommandContext context, GeoQuery query) {
    this.context = context;
    this.query = query;
    this.limit =
        query.destination().isPresent()
            ? context.stored().workLimit()
            : WorkLimit.whole(context.found().context());
    this.order = order(query);
    this.kept = new PriorityQueue<>(order.reversed());
  }

  private static Comparator<Match> order(GeoQuery query) {
    Comparator<Match> nearest = Comparator.comparingDouble(Match::meters);
    if (query.has("desc")) {
      return nearest.reversed().thenComparingInt(Match::sequence);
    }
    return query.has("asc") || (query.has("count") && !query.has("any"))
        ? nearest.thenComparingInt(Match::sequence)
        : Comparator.comparingInt(Match::sequence);
  }

  RedisReply run() {
    if (query.set().isPresent()) {
      ScoreOrder scores = ScoreOrder.of(query.set().get());
      query.shape().cells(query.center()).forEach(cell -> search(scores, cell));
    }
    Stream<Match> matches = kept.stream().sorted(order);
    if (query.destination().isPresent()) {
      return new SortedSetWriter(context.stored())
          .store(query.destination().get(), matches.map(this::stored).toList(), query.event());
    }
    return new RedisReply.Array(matches.map(this::reply).toList());
  }

  private void search(ScoreOrder scores, GeoCell cell) {
    Bytes from = ScoreOrder.place(cell.firstScore(), false);
    Bytes to = ScoreOrder.place(cell.endScore(), false);
    long wanted = query.has("any") ? query.count() : Long.MAX_VALUE;
    try (ScoredMembers members =
        scores.between(from, Optional.of(to), false, query.set().orElseThrow().size())) {
      while (matched < wanted && members.next()) {
        limit.look();
        context.account().steps(GeoPoint.STEPS);
        double score = members.score();
        query
            .shape()
            .metersWithin(query.center(), GeoPoint.ofScore(score))
            .ifPresent(meters -> keep(new Match(members.member(), score, meters, matched++)));
      }
    }
  }

  private void keep(Match match) {
    if (kept.size() == query.count()) {
      if (order.compare(match, kept.element()) > 0) {
        return;
      }
      kept.remove();
    }
    context.account().steps(GeoPoint.STEPS);
    limit.take(match.member());
    kept.add(match);
  }

  private Scored stored(Match match) {
    return new Scored(query.has("storedist") ? distance(match) : match.score(), match.member());
  }

  private double distance(Match match) {
    return match.meters() / query.shape().unitMeters();
  }

  private RedisReply reply(Match match) {
    RedisReply member = new RedisReply.Bulk(match.member());
    if (!query.hasDetails()) {
      return member;
    }
    List<RedisReply> parts = new ArrayList<>(List.of(member));
    if (query.has("withdist")) {
      context.account().steps(GeoPoint.STEPS);
      parts.add(limit.reply(GeoCommands.distanceText(distance(match))));
    }
    if (query.has("withhash")) {
      limit.take(Bytes.EMPTY);
      parts.add(new RedisReply.Number((long) match.score()));
    }
    if (query.has("withcoord")) {
      context.account().steps(2 * GeoPoint.STEPS);
      parts.add(GeoPoint.ofScore(match.score()).reply(limit));
    }
    return new RedisReply.Array(parts);
  }
}
