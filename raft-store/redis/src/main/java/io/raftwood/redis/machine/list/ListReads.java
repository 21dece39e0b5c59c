package io.raftwood.redis.machine.list;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.FoundList;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.syntax.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Commands that read a list. */
public final class ListReads {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.read("llen", 2, ListReads::length),
          CommandSpec.read("lindex", 3, ListReads::element),
          CommandSpec.read("lrange", 4, ListReads::range),
          CommandSpec.read("lpos", -3, ListReads::positions));

  private ListReads() {}

  /** The elements of a walk, at the expense of {@code workLimit}. */
  public static List<Bytes> values(FoundList.Walk walk, WorkLimit workLimit) {
    List<Bytes> values = new ArrayList<>();
    try (walk) {
      while (walk.next()) {
        workLimit.take(walk.value());
        values.add(walk.value());
      }
    }
    return values;
  }

  static RedisReply array(List<Bytes> values) {
    return new RedisReply.Array(values.stream().<RedisReply>map(RedisReply.Bulk::new).toList());
  }

  /** Resolves an index that may count from the right end; empty if it is out of range. */
  static OptionalLong index(long asked, long size) {
    long index = asked < 0 ? size + asked : asked;
    return index >= 0 && index < size ? OptionalLong.of(index) : OptionalLong.empty();
  }

  private static Optional<FoundList> find(CommandContext context, Bytes key) {
    return context.found().object(key, ObjectType.LIST).map(FoundList::new);
  }

  private static WorkLimit workLimit(CommandContext context) {
    return WorkLimit.whole(context.found().context()).refusing(LimitErrors.LIST_REPLY);
  }

  private static RedisReply length(CommandContext context, Arguments arguments) {
    return new RedisReply.Number(find(context, arguments.key()).map(FoundList::size).orElse(0L));
  }

  private static RedisReply element(CommandContext context, Arguments arguments) {
    Optional<FoundList> list = find(context, arguments.key());
    OptionalLong index =
        list.isPresent() ? index(arguments.number(), list.get().size()) : OptionalLong.empty();
    return index.isPresent()
        ? new RedisReply.Bulk(list.get().get(index.getAsLong()))
        : RedisReply.NIL;
  }

  private static RedisReply range(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    ListArguments.Range range = ListArguments.Range.read(arguments);
    return array(find(context, key).map(list -> values(context, list, range)).orElse(List.of()));
  }

  private static List<Bytes> values(
      CommandContext context, FoundList list, ListArguments.Range range) {
    long count = range.count(list.size());
    context.account().expectRows(count);
    return values(list.walk(ListEnd.LEFT, range.first(list.size()), count), workLimit(context));
  }

  private static RedisReply positions(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Search search = Search.read(arguments);
    List<RedisReply> indexes =
        find(context, key).map(list -> search.in(list, context)).orElse(List.of());
    if (search.count().isPresent()) {
      return new RedisReply.Array(indexes);
    }
    return indexes.isEmpty() ? RedisReply.NIL : indexes.get(0);
  }

  /**
   * The arguments of {@code LPOS} behind its key.
   *
   * @param count 0 = all
   * @param compared how many elements at most; 0 = all
   */
  private record Search(Bytes element, long rank, OptionalLong count, long compared) {
    static Search read(Arguments arguments) {
      Bytes element = arguments.any();
      long rank = 1;
      OptionalLong count = OptionalLong.empty();
      long compared = 0;
      while (arguments.hasNext()) {
        switch (arguments.option()) {
          case "rank" -> rank = rank(arguments.number());
          case "count" ->
              count =
                  OptionalLong.of(
                      ListArguments.atLeast(0, arguments.any(), "COUNT can't be negative"));
          case "maxlen" ->
              compared = ListArguments.atLeast(0, arguments.any(), "MAXLEN can't be negative");
          default -> throw arguments.syntaxError();
        }
      }
      return new Search(element, rank, count, compared);
    }

    private static long rank(long rank) {
      if (rank == 0) {
        throw RedisSyntaxException.of(
            "RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use"
                + " negative to start from the end of the list");
      }
      if (rank == Long.MIN_VALUE) {
        throw RedisSyntaxException.of(
            "value is out of range, value must between %d and %d"
                .formatted(-Long.MAX_VALUE, Long.MAX_VALUE));
      }
      return rank;
    }

    List<RedisReply> in(FoundList list, CommandContext context) {
      WorkLimit workLimit = workLimit(context);
      WorkAccount account = context.account();
      long wanted = count.orElse(1) == 0 ? Long.MAX_VALUE : count.orElse(1);
      long length = compared == 0 ? list.size() : Math.min(compared, list.size());
      long matches = 0;
      List<RedisReply> indexes = new ArrayList<>();
      try (FoundList.Walk walk = list.walk(rank < 0 ? ListEnd.RIGHT : ListEnd.LEFT, 0, length)) {
        for (long passed = 0; indexes.size() < wanted && walk.next(); passed++) {
          workLimit.look();
          account.searching(passed, length);
          if (walk.value().equals(element) && ++matches >= Math.abs(rank)) {
            workLimit.take(Bytes.EMPTY);
            indexes.add(new RedisReply.Number(walk.index()));
          }
        }
      }
      return indexes;
    }
  }
}
