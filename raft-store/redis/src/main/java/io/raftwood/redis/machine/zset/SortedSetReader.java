package io.raftwood.redis.machine.zset;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.Combination;
import io.raftwood.redis.Combination.Kind;
import io.raftwood.redis.Combination.Sum;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates one {@link SortedSetRead}. Its context has a view of one moment. */
public record SortedSetReader(FoundNames names, WorkLimit workLimit)
    implements SortedSetRead.Handler<RedisReply> {
  private Optional<SortedSet> find(Bytes key) {
    return names.object(key, ObjectType.SORTED_SET).map(found -> new SortedSet(found, workLimit));
  }

  @Override
  public RedisReply scores(SortedSetRead.Scores query) {
    Optional<SortedSet> set = find(query.key());
    List<RedisReply> scores = new ArrayList<>(query.members().size());
    for (Bytes member : query.members()) {
      workLimit.look();
      Optional<Double> score = set.flatMap(found -> found.score(member));
      scores.add(score.<RedisReply>map(RedisReply.Decimal::new).orElse(RedisReply.NIL));
    }
    return query.inArray() ? new RedisReply.Array(scores) : scores.get(0);
  }

  @Override
  public RedisReply rank(SortedSetRead.Rank query) {
    return find(query.key())
        .flatMap(set -> set.rank(query.member(), query.backward()))
        .<RedisReply>map(RedisReply.Number::new)
        .orElse(RedisReply.NIL);
  }

  @Override
  public RedisReply count(SortedSetRead.Count query) {
    return new RedisReply.Number(find(query.key()).map(set -> set.count(query.range())).orElse(0L));
  }

  @Override
  public RedisReply select(SortedSetRead.Select query) {
    return reply(
        find(query.selection().key()).map(set -> set.members(query.selection())).orElse(List.of()),
        query.withScores());
  }

  @Override
  public RedisReply combine(SortedSetRead.Combine query) {
    return reply(
        new SortedSetAlgebra(names, query.combination(), workLimit).members(), query.withScores());
  }

  @Override
  public RedisReply countCommon(SortedSetRead.CountCommon query) {
    Combination common = new Combination(Kind.INTERSECTION, query.keys(), List.of(), Sum.SUM);
    long limit = query.limit() == 0 ? Long.MAX_VALUE : query.limit();
    return new RedisReply.Number(new SortedSetAlgebra(names, common, workLimit).count(limit));
  }

  private static RedisReply reply(List<Scored> members, boolean withScores) {
    if (withScores) {
      return pairs(members);
    }
    return new RedisReply.Array(
        members.stream().<RedisReply>map(one -> new RedisReply.Bulk(one.member())).toList());
  }

  /** Members, each with its score. */
  static RedisReply pairs(List<Scored> members) {
    List<RedisReply> parts = new ArrayList<>(2 * members.size());
    for (Scored one : members) {
      parts.add(new RedisReply.Bulk(one.member()));
      parts.add(new RedisReply.Decimal(one.score()));
    }
    return new RedisReply.Shaped(Shape.PAIRS, parts);
  }
}
