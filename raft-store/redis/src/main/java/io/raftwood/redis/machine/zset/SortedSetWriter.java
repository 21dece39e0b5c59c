package io.raftwood.redis.machine.zset;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.level.Feature;
import io.raftwood.level.LevelLimits;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.MemberSelection;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.SortedSetWrite.AddReply;
import io.raftwood.redis.SortedSetWrite.PopReply;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.List;
import java.util.Optional;

/** Applies one {@link SortedSetWrite}. */
public record SortedSetWriter(StoredNames names) implements SortedSetWrite.Handler<RedisReply> {
  private static final ObjectType TYPE = ObjectType.SORTED_SET;
  private static final RedisReply NONE = new RedisReply.Number(0);

  /**
   * If more members are removed, and fewer stay, those are written anew and a purge does the rest.
   */
  private static final int REMOVED_IN_PLACE = 64;

  private static final RedisReply.Error NOT_A_NUMBER =
      RedisReply.Error.of("resulting score is not a number (NaN)");

  @Override
  public RedisReply add(SortedSetWrite.Add command) {
    StoredObject set = names.object(command.key(), TYPE);
    boolean increments = command.reply() == AddReply.SCORE;
    if (set.found().isEmpty()) {
      if (command.when() == When.PRESENT) {
        return increments ? RedisReply.NIL : NONE;
      }
      set.begin(TYPE);
    }
    return increments ? increment(set, command) : addAll(set, command);
  }

  private static RedisReply addAll(StoredObject set, SortedSetWrite.Add command) {
    long added = 0;
    long changed = 0;
    for (Scored one : command.members()) {
      Optional<Double> old = score(set, one.member());
      if (isFor(command, old, one.score()) && write(set, one.member(), old, one.score())) {
        added += old.isEmpty() ? 1 : 0;
        changed++;
      }
    }
    if (changed > 0) {
      set.save(EventName.ZADD);
    }
    return new RedisReply.Number(command.reply() == AddReply.CHANGED ? changed : added);
  }

  private static RedisReply increment(StoredObject set, SortedSetWrite.Add command) {
    Scored one = command.members().get(0);
    Optional<Double> old = score(set, one.member());
    double sum = old.orElse(0.0) + one.score();
    if (Double.isNaN(sum)) {
      return NOT_A_NUMBER;
    }
    if (!isFor(command, old, sum)) {
      return RedisReply.NIL;
    }
    if (write(set, one.member(), old, sum)) {
      set.save(EventName.ZINCR);
    }
    return new RedisReply.Decimal(sum);
  }

  private static Optional<Double> score(StoredObject set, Bytes member) {
    return set.found().flatMap(found -> found.get(member)).map(ScoreValue::score);
  }

  /** Sets the score, and returns whether that changed anything. */
  private static boolean write(StoredObject set, Bytes member, Optional<Double> old, double score) {
    boolean changes = old.isEmpty() || old.get() != score;
    if (changes) {
      set.members().setScore(member, old, score);
    }
    return changes;
  }

  /** Whether the command's conditions allow writing a member whose score is {@code old}. */
  private static boolean isFor(SortedSetWrite.Add command, Optional<Double> old, double score) {
    if (old.isEmpty()) {
      return command.when() != When.PRESENT;
    }
    return command.when() != When.ABSENT
        && switch (command.than()) {
          case ANY -> true;
          case LESS -> old.get() < score;
          case GREATER -> old.get() > score;
        };
  }

  @Override
  public RedisReply removeRange(SortedSetWrite.RemoveRange command) {
    StoredObject set = names.object(command.key(), TYPE);
    return set.found().isPresent() ? removeRange(set, set.found().get(), command.range()) : NONE;
  }

  private RedisReply removeRange(StoredObject set, FoundObject found, MemberRange range) {
    SortedSet members = new SortedSet(found, names.workLimit());
    long count = members.count(range);
    if (count == found.size()) {
      set.report(removal(range));
      set.report(EventName.DEL);
      set.drop();
      return new RedisReply.Number(count);
    }
    // The few that stay may be large.
    Optional<List<Scored>> others =
        count > Math.max(found.size() - count, REMOVED_IN_PLACE)
            ? others(found, range, count, count * RedisLimits.REPLY_OVERHEAD)
            : Optional.empty();
    if (others.isPresent()) {
      rewrite(set, others.get(), removal(range));
    } else if (!names.workLimit().mayWrite(count) || seemsTooLarge(members, range)) {
      return LimitErrors.MEMBERS_CHANGED;
    } else if (count > 0) {
      List<Scored> removed;
      try {
        removed = members.members(new MemberSelection(Bytes.EMPTY, range, false, 0, -1));
      } catch (RefusedException tooLarge) {
        rewrite(
            set,
            others(found, range, count, Long.MAX_VALUE).orElseThrow(() -> tooLarge),
            removal(range));
        return new RedisReply.Number(count);
      }
      remove(set, removed, removal(range));
    }
    return new RedisReply.Number(count);
  }

  /** The members that stay, if they may be written anew and have at most {@code bytesMax}. */
  private Optional<List<Scored>> others(
      FoundObject found, MemberRange range, long count, long bytesMax) {
    WorkLimit limit = names.workLimit();
    long kept = found.size() - count;
    if (!LevelLimits.of(names.context().level()).removesCheaply() || !limit.mayWrite(kept)) {
      return Optional.empty();
    }
    return new SortedSet(found, limit)
        .outside(range, count, Math.min(limit.bytesLeftFor(kept), bytesMax));
  }

  private static void rewrite(StoredObject set, List<Scored> members, EventName event) {
    set.empty();
    set.members().fill(places(members));
    set.save(event);
  }

  private static EventName removal(MemberRange range) {
    if (range instanceof MemberRange.ByRank) {
      return EventName.ZREMRANGEBYRANK;
    }
    return range instanceof MemberRange.ByScore
        ? EventName.ZREMRANGEBYSCORE
        : EventName.ZREMRANGEBYLEX;
  }

  /** Replicas of earlier builds refuse such an empty range, and all have to reply the same. */
  private boolean seemsTooLarge(SortedSet members, MemberRange range) {
    return !Feature.EMPTY_RANK_RANGES.isEnabledAt(names.context().level())
        && range instanceof MemberRange.ByRank ranks
        && members.wrappedCount(ranks) > RedisLimits.KEYS_MAX;
  }

  private static void remove(StoredObject set, List<Scored> members, EventName event) {
    set.members().removeAt(places(members));
    set.save(event);
  }

  private static List<Bytes> places(List<Scored> members) {
    return members.stream().map(one -> ScoreValue.of(one.score()).concat(one.member())).toList();
  }

  @Override
  public RedisReply pop(SortedSetWrite.Pop command) {
    for (Bytes key : command.keys()) {
      StoredObject set = names.object(key, TYPE);
      if (set.found().isPresent()) {
        return reply(command.reply(), key, pop(set, set.found().get(), command));
      }
    }
    return command.reply() == PopReply.NAMED
        ? RedisReply.NO_ARRAY
        : new RedisReply.Array(List.of());
  }

  private List<Scored> pop(StoredObject set, FoundObject found, SortedSetWrite.Pop command) {
    if (command.count() == 0) {
      return List.of();
    }
    MemberRange range = new MemberRange.ByRank(0, command.count() - 1);
    MemberSelection first = new MemberSelection(Bytes.EMPTY, range, command.greatest(), 0, -1);
    List<Scored> members = new SortedSet(found, names.workLimit()).members(first);
    remove(set, members, command.greatest() ? EventName.ZPOPMAX : EventName.ZPOPMIN);
    return members;
  }

  private static RedisReply reply(PopReply reply, Bytes key, List<Scored> members) {
    return switch (reply) {
      case ONE -> pair(members.get(0));
      case PAIRS -> SortedSetReader.pairs(members);
      case NAMED ->
          new RedisReply.Array(
              List.of(
                  new RedisReply.Bulk(key),
                  new RedisReply.Array(members.stream().map(SortedSetWriter::pair).toList())));
    };
  }

  private static RedisReply pair(Scored one) {
    return new RedisReply.Array(
        List.of(new RedisReply.Bulk(one.member()), new RedisReply.Decimal(one.score())));
  }

  @Override
  public RedisReply storeSelection(SortedSetWrite.StoreSelection command) {
    MemberSelection selection = command.selection();
    return store(
        command.to(),
        names
            .object(selection.key(), TYPE)
            .found()
            .map(found -> new SortedSet(found, names.workLimit()).members(selection))
            .orElse(List.of()),
        EventName.ZRANGESTORE);
  }

  @Override
  public RedisReply storeCombination(SortedSetWrite.StoreCombination command) {
    return store(
        command.to(),
        new SortedSetAlgebra(names.found(), command.combination(), names.workLimit()).members(),
        switch (command.combination().kind()) {
          case UNION -> EventName.ZUNIONSTORE;
          case INTERSECTION -> EventName.ZINTERSTORE;
          case DIFFERENCE -> EventName.ZDIFFSTORE;
        });
  }

  /** Stores {@code members} as a sorted set, overwriting {@code to}. */
  public RedisReply store(Bytes to, List<Scored> members, EventName event) {
    if (!names.workLimit().mayWrite(members.size())) {
      return LimitErrors.MEMBERS_CHANGED;
    }
    if (members.isEmpty()) {
      names.clear(to);
      return NONE;
    }
    StoredObject set = new StoredObject(names.context(), to);
    set.replace(TYPE);
    set.members().fill(places(members));
    set.save(event);
    return new RedisReply.Number(members.size());
  }
}
