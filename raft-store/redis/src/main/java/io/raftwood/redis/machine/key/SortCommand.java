package io.raftwood.redis.machine.key;

import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;
import static io.raftwood.redis.CommandFlag.OPTIONAL_DESTINATION;
import static io.raftwood.redis.CommandFlag.UNDECLARED_KEYS;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundList;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredList;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.MemberSelection;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.machine.list.ListArguments;
import io.raftwood.redis.machine.list.ListReads;
import io.raftwood.redis.machine.set.IntegerSets;
import io.raftwood.redis.machine.zset.SortedSet;
import io.raftwood.redis.syntax.Arguments;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/** One {@code SORT} of a list, a set or a sorted set. Without {@code STORE} it is a read. */
public final class SortCommand {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.write(
                  "sort", -2, (context, arguments) -> new SortCommand(context).run(arguments))
              .with(OPTIONAL_DESTINATION, UNDECLARED_KEYS, FILLS_QUEUE)
              .withKeys(SortCommand::keys),
          CommandSpec.read(
                  "sort_ro", -2, (context, arguments) -> new SortCommand(context).run(arguments))
              .with(UNDECLARED_KEYS));

  private static final Set<ObjectType> SORTABLE =
      Set.of(ObjectType.LIST, ObjectType.SET, ObjectType.SORTED_SET);

  private static final RedisReply.Error NOT_NUMERIC =
      RedisReply.Error.of("One or more scores can't be converted into double");

  private static final int STEPS_PER_COMPARISON = 8;
  private static final int COMPARED_BYTES_PER_STEP = 32;
  private static final int COPIED_BYTES_PER_STEP = 4;
  private static final int STEPS_PER_NUMBER = 100;

  /** A heap finds the first items faster than a sort if they are such a small part. */
  private static final int ITEMS_PER_SELECTED = 16;

  private static final Comparator<Item> ASCENDING =
      Comparator.comparingDouble(Item::number)
          .thenComparing(item -> item.text().isPresent())
          .thenComparing(item -> item.text().orElse(Bytes.EMPTY))
          .thenComparing(Item::member);

  private final CommandContext context;
  private final WorkLimit limit;
  private final List<SortPattern> gets = new ArrayList<>();
  private Optional<SortPattern> by = Optional.empty();
  private boolean unsorted;
  private boolean descending;
  private boolean alpha;
  private Optional<Bytes> destination = Optional.empty();
  private long offset;
  private long count = Long.MAX_VALUE;

  /** A member with the number or the text that it is sorted by. */
  private record Item(Bytes member, double number, Optional<Bytes> text) {}

  private SortCommand(CommandContext context) {
    this.context = context;
    this.limit = WorkLimit.whole(context.found().context());
  }

  /** The source, and the last destination if there is one. */
  private static List<Bytes> keys(List<Bytes> arguments) {
    Bytes source = Arguments.key(arguments.get(1));
    List<Bytes> keys = List.of(source);
    for (int at = 2; at < arguments.size() - 1; at++) {
      switch (Arguments.lower(arguments.get(at))) {
        case "limit" -> at += 2;
        case "get", "by" -> at++;
        case "store" -> keys = List.of(source, Arguments.key(arguments.get(++at)));
        default -> {}
      }
    }
    return keys;
  }

  private RedisReply run(Arguments arguments) {
    Bytes key = arguments.key();
    while (arguments.hasNext()) {
      parseOption(arguments);
    }
    List<RedisReply> replies = new ArrayList<>();
    Optional<FoundObject> set = context.found().object(key, SORTABLE);
    for (Bytes member : set.map(this::members).orElse(List.of())) {
      if (gets.isEmpty()) {
        replies.add(new RedisReply.Bulk(member));
      }
      for (SortPattern pattern : gets) {
        Optional<Bytes> value = lookUp(pattern, member);
        limit.take(value.orElse(Bytes.EMPTY));
        replies.add(value.<RedisReply>map(RedisReply.Bulk::new).orElse(RedisReply.NIL));
      }
    }
    return destination.isPresent() ? store(replies) : new RedisReply.Array(replies);
  }

  /** A value that {@code GET} has not found is stored as an empty one. */
  private RedisReply store(List<RedisReply> replies) {
    List<Bytes> values =
        ListArguments.elements(
            replies.stream()
                .map(reply -> reply instanceof RedisReply.Bulk bulk ? bulk.value() : Bytes.EMPTY)
                .toList());
    values.forEach(context.stored().workLimit()::take);
    Bytes key = destination.orElseThrow();
    if (values.isEmpty()) {
      context.execute(new RedisWrite.Delete(List.of(key)));
    } else {
      StoredList list = new StoredList(new StoredObject(context.stored().context(), key));
      list.object().replace(ObjectType.LIST);
      list.push(ListEnd.RIGHT, values);
      list.object().save(EventName.SORTSTORE);
    }
    return new RedisReply.Number(values.size());
  }

  private void parseOption(Arguments arguments) {
    switch (arguments.option()) {
      case "asc" -> descending = false;
      case "desc" -> descending = true;
      case "alpha" -> alpha = true;
      case "limit" -> parseLimit(arguments);
      case "get" -> {
        gets.add(SortPattern.of(arguments.any()));
        limit.take(Bytes.EMPTY);
      }
      case "by" -> {
        by = Optional.of(SortPattern.of(arguments.any()));
        unsorted |= !by.get().namesKeys();
      }
      case "store" -> {
        if (arguments.name().equals("sort_ro")) {
          throw arguments.syntaxError();
        }
        destination = Optional.of(arguments.key());
      }
      default -> throw arguments.syntaxError();
    }
  }

  private void parseLimit(Arguments arguments) {
    if (arguments.left() < 2) {
      throw arguments.syntaxError();
    }
    offset = Math.max(0, arguments.number());
    long wanted = arguments.number();
    count = wanted < 0 ? Long.MAX_VALUE : wanted;
  }

  /** The members that {@code LIMIT} selects, in order. */
  private List<Bytes> members(FoundObject set) {
    long first = Math.min(offset, set.size());
    long length = Math.min(count, set.size() - first);
    if (unsorted && set.type() == ObjectType.LIST) {
      ListEnd from = descending ? ListEnd.RIGHT : ListEnd.LEFT;
      return ListReads.values(new FoundList(set).walk(from, first, length), limit);
    }
    if (unsorted && set.type() == ObjectType.SORTED_SET) {
      MemberRange ranks = new MemberRange.ByRank(first, first + length - 1);
      MemberSelection selection = new MemberSelection(Bytes.EMPTY, ranks, descending, 0, -1);
      return length == 0
          ? List.of()
          : new SortedSet(set, limit).members(selection).stream().map(Scored::member).toList();
    }
    long wanted = first + length;
    Collection<Item> items;
    if (!unsorted && wanted < set.size() / ITEMS_PER_SELECTED) {
      Comparator<Item> order = order(set);
      PriorityQueue<Item> least = new PriorityQueue<>(order.reversed());
      forEachItem(set, item -> keep(least, wanted, item, order));
      items = least;
    } else {
      items = new ArrayList<>();
      forEachItem(set, items::add);
    }
    return items.stream().sorted(order(set)).skip(first).limit(length).map(Item::member).toList();
  }

  /** Keeps {@code item} if it is among the {@code count} least ones so far. */
  private static void keep(Queue<Item> least, long count, Item item, Comparator<Item> order) {
    if (least.size() < count) {
      least.add(item);
    } else if (count > 0 && order.compare(item, least.element()) < 0) {
      least.remove();
      least.add(item);
    }
  }

  /**
   * Redis shows the order of an intset to clients, but neither stores it nor gives it to scripts.
   */
  private Comparator<Item> order(FoundObject set) {
    if (unsorted
        && destination.isEmpty()
        && !context.isInScript()
        && IntegerSets.isOne(context.level(), set)) {
      return Comparator.comparingLong(item -> Arguments.number(item.member()));
    }
    return descending ? ASCENDING.reversed() : ASCENDING;
  }

  /** All members. It charges for a merge sort of them, whatever comparisons the JVM will make. */
  private void forEachItem(FoundObject set, Consumer<Item> action) {
    limit.expect(set.size());
    int rounds = Long.SIZE - Long.numberOfLeadingZeros(set.size());
    try (Elements elements = set.all()) {
      while (elements.next()) {
        Bytes member = set.type() == ObjectType.LIST ? elements.value() : elements.name();
        limit.take(member);
        Item item = item(member);
        long bytes = member.length() + (long) item.text().map(Bytes::length).orElse(0);
        context.account().steps(rounds * (STEPS_PER_COMPARISON + bytes / COMPARED_BYTES_PER_STEP));
        action.accept(item);
      }
    }
  }

  /** A set has no order of its own, so without sorting it has that of its members' bytes. */
  private Item item(Bytes member) {
    if (unsorted || (alpha && by.isEmpty())) {
      return new Item(member, 0, Optional.empty());
    }
    Optional<Bytes> weight = by.isPresent() ? lookUp(by.get(), member) : Optional.of(member);
    if (alpha) {
      weight.ifPresent(limit::take);
      return new Item(member, 0, weight);
    }
    return new Item(member, weight.map(this::number).orElse(0.0), Optional.empty());
  }

  private Optional<Bytes> lookUp(SortPattern pattern, Bytes member) {
    limit.look();
    // The member is copied into a key or into the reply; no row need pay for that.
    context.account().steps(STEPS_PER_COMPARISON + member.length() / COPIED_BYTES_PER_STEP);
    return pattern.lookUp(context, member);
  }

  /** Parses like C's {@code strtod}: after white space, up to a zero byte, and 0 if empty. */
  private double number(Bytes weight) {
    context.account().steps(STEPS_PER_NUMBER + 4L * weight.length());
    int end = 0;
    while (end < weight.length() && weight.at(end) != 0) {
      end++;
    }
    int start = 0;
    while (start < end && " \t\n\013\f\r".indexOf(weight.at(start)) >= 0) {
      start++;
    }
    double number = end == 0 ? 0 : RedisDoubles.number(weight.slice(start, end)).orElse(Double.NaN);
    if (Double.isNaN(number) || (number != 0 && Math.abs(number) < Double.MIN_NORMAL)) {
      throw new RefusedException(NOT_NUMERIC);
    }
    return number;
  }
}
