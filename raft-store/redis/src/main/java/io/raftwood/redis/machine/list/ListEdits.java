package io.raftwood.redis.machine.list;

import static io.raftwood.kv.redis.ListEnd.LEFT;
import static io.raftwood.kv.redis.ListEnd.RIGHT;
import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;
import static io.raftwood.redis.CommandFlag.TAKES_JOBS;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundList;
import io.raftwood.kv.object.StoredList;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.level.LevelLimits;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.syntax.Arguments;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/**
 * One command that changes the inside of a list. Positions have no gaps, so it takes the elements
 * between that place and the nearer end off, and pushes them back.
 */
public final class ListEdits {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.write(
              "lset", 4, (context, arguments) -> new ListEdits(context).set(arguments)),
          CommandSpec.write(
                  "linsert", 5, (context, arguments) -> new ListEdits(context).insert(arguments))
              .with(FILLS_QUEUE),
          CommandSpec.write(
                  "lrem", 4, (context, arguments) -> new ListEdits(context).remove(arguments))
              .with(ALLOWED_WHEN_FULL, TAKES_JOBS),
          CommandSpec.write(
                  "ltrim", 4, (context, arguments) -> new ListEdits(context).trim(arguments))
              .with(ALLOWED_WHEN_FULL));

  /** A search keeps up to so many bytes of the elements that it passes, in case they are moved. */
  private static final int PASSED_BYTES_MAX = 8 << 20;

  /**
   * If more elements are trimmed, and fewer stay, those are written anew and a purge does the rest.
   */
  private static final int TRIMMED_IN_PLACE = 64;

  private final CommandContext context;
  private final WorkLimit workLimit;
  private final LevelLimits limits;

  /** The first elements that the search has read, from {@link #searchedFrom} on. */
  private final List<Bytes> passed = new ArrayList<>();

  private ListEnd searchedFrom = LEFT;

  /** Elements at an end: the {@code bytes} of all, and those that are pushed back. */
  private record Moved(long bytes, List<Bytes> kept) {}

  private ListEdits(CommandContext context) {
    this.limits = LevelLimits.of(context.level());
    this.context = context;
    this.workLimit = context.stored().workLimit().refusing(LimitErrors.ELEMENTS_MOVED);
  }

  private RedisReply set(Arguments arguments) {
    StoredList list = context.stored().list(arguments.key());
    if (list.size() == 0) {
      return RedisErrors.NO_SUCH_KEY;
    }
    OptionalLong index = ListReads.index(arguments.number(), list.size());
    if (index.isEmpty()) {
      return RedisReply.Error.of("index out of range");
    }
    list.set(index.getAsLong(), ListArguments.element(arguments.any()));
    list.object().save(EventName.LSET);
    return RedisReply.OK;
  }

  private RedisReply insert(Arguments arguments) {
    Bytes key = arguments.key();
    int behind =
        switch (arguments.option()) {
          case "before" -> 0;
          case "after" -> 1;
          default -> throw arguments.syntaxError();
        };
    Bytes pivot = arguments.any();
    Bytes value = ListArguments.element(arguments.any());
    StoredList list = context.stored().list(key);
    if (list.size() == 0) {
      return new RedisReply.Number(0);
    }
    FoundList found = list.found().orElseThrow();
    List<Long> matches = search(found, pivot, LEFT, 1);
    if (matches.isEmpty()) {
      return new RedisReply.Number(-1);
    }
    long left = matches.get(0) + behind;
    ListEnd end = left <= found.size() - left ? LEFT : RIGHT;
    long moved = Math.min(left, found.size() - left);
    if (!workLimit.mayWrite(moved)) {
      return LimitErrors.ELEMENTS_MOVED;
    }
    Moved taken = without(List.of(), found, end, moved);
    taken.kept().add(value);
    list.replaceEnd(end, moved, taken.bytes(), taken.kept());
    list.object().save(EventName.LINSERT);
    return new RedisReply.Number(list.size());
  }

  private RedisReply remove(Arguments arguments) {
    Bytes key = arguments.key();
    long count = arguments.number();
    Bytes element = arguments.any();
    StoredList list = context.stored().list(key);
    if (list.size() == 0) {
      return new RedisReply.Number(0);
    }
    FoundList found = list.found().orElseThrow();
    long wanted = count == 0 || count == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(count);
    List<Long> matches = search(found, element, count < 0 ? RIGHT : LEFT, wanted);
    if (!matches.isEmpty()) {
      Collections.sort(matches);
      closeGaps(list, found, matches);
      list.object().save(EventName.LREM);
    }
    return new RedisReply.Number(matches.size());
  }

  /** The longest run of elements between the {@code removed} indexes stays where it is. */
  private void closeGaps(StoredList list, FoundList found, List<Long> removed) {
    long from = 0;
    long to = removed.get(0);
    for (int i = 0; i < removed.size(); i++) {
      long next = i + 1 < removed.size() ? removed.get(i + 1) : found.size();
      if (next - removed.get(i) - 1 > to - from) {
        from = removed.get(i) + 1;
        to = next;
      }
    }
    if (!workLimit.mayWrite(found.size() - (to - from))) {
      throw new RefusedException(LimitErrors.ELEMENTS_MOVED);
    }
    Moved left = without(removed, found, LEFT, from);
    Moved right = without(removed, found, RIGHT, found.size() - to);
    list.replaceEnd(LEFT, from, left.bytes(), left.kept());
    list.replaceEnd(RIGHT, found.size() - to, right.bytes(), right.kept());
  }

  /**
   * The {@code count} elements at an end, the outermost first, but for the {@code removed} ones.
   */
  private Moved without(List<Long> removed, FoundList list, ListEnd end, long count) {
    List<Bytes> kept = new ArrayList<>();
    long bytes = 0;
    // RocksDB reads backward many times as slowly. Below that level, the order decides a refusal.
    ListEnd from = limits.removesCheaply() ? LEFT : end;
    long first = end == from ? 0 : list.size() - count;
    int passedFirst = searchedFrom == from ? passed.size() : 0;
    long unread = Math.max(first, passedFirst);
    long unreadEnd = Math.min(first + count, list.size() - (passed.size() - passedFirst));
    try (FoundList.Walk walk = list.walk(from, unread, Math.max(0, unreadEnd - unread))) {
      for (long i = first; i < first + count; i++) {
        long index = seenFrom(from, i, list);
        Bytes value =
            i >= unread && walk.next()
                ? walk.value()
                : passed.get((int) seenFrom(searchedFrom, index, list));
        bytes += value.length();
        boolean stays = Collections.binarySearch(removed, index) < 0;
        workLimit.take(stays ? value : Bytes.EMPTY);
        if (stays) {
          kept.add(value);
        }
      }
    }
    if (end != from) {
      Collections.reverse(kept);
    }
    return new Moved(bytes, kept);
  }

  /** Converts between an index and the distance from an end, in either direction. */
  private static long seenFrom(ListEnd end, long index, FoundList list) {
    return end == LEFT ? index : list.size() - 1 - index;
  }

  /**
   * The indexes of the first {@code wanted} elements {@code from} an end that equal {@code value}.
   * In a list that is too long to be read they must be near that end: a match at the other one need
   * not be the first.
   */
  private List<Long> search(FoundList list, Bytes value, ListEnd from, long wanted) {
    List<Long> matches = new ArrayList<>();
    boolean whole = list.size() <= limits.elementsRead();
    // Below that level, all replicas must be charged for reading the moved elements again.
    long room = limits.removesCheaply() ? PASSED_BYTES_MAX : 0;
    searchedFrom = from;
    try (FoundList.Walk walk = list.walk(from, 0, whole ? list.size() : limits.elementsWritten())) {
      while (matches.size() < wanted && walk.next()) {
        room -= walk.value().length() + RedisLimits.REPLY_OVERHEAD;
        if (room >= 0) {
          passed.add(walk.value());
        }
        if (walk.value().equals(value)) {
          matches.add(walk.index());
        }
        if (!workLimit.mayWrite(matches.size())) {
          throw new RefusedException(LimitErrors.ELEMENTS_MOVED);
        }
      }
    }
    if (!whole && matches.size() < wanted) {
      throw new RefusedException(LimitErrors.LIST_SEARCH);
    }
    return matches;
  }

  private RedisReply trim(Arguments arguments) {
    Bytes key = arguments.key();
    ListArguments.Range range = ListArguments.Range.read(arguments);
    StoredList list = context.stored().list(key);
    long size = list.size();
    if (size == 0) {
      return RedisReply.OK;
    }
    long first = range.first(size);
    long kept = range.count(size);
    if (kept > 0 && workLimit.mayWrite(size - kept) && !isCheaperToRewrite(list, first, kept)) {
      for (long i = kept; i < size; i++) {
        // Removed rows are not read, so the view does not charge for them.
        context.account().row(0, 0);
        workLimit.take(Bytes.EMPTY);
      }
      list.trim(LEFT, first);
      list.trim(RIGHT, size - first - kept);
    } else if (workLimit.mayWrite(kept)) {
      FoundList.Walk rest = list.found().orElseThrow().walk(LEFT, first, kept);
      list.replace(ListReads.values(rest, workLimit.refusing(LimitErrors.LIST_TRIM)));
    } else {
      return LimitErrors.LIST_TRIM;
    }
    list.object().save(EventName.LTRIM);
    return RedisReply.OK;
  }

  /** The elements that stay may be large, while the trimmed ones are not even read. */
  private boolean isCheaperToRewrite(StoredList list, long first, long kept) {
    long trimmed = list.size() - kept;
    if (!limits.removesCheaply() || trimmed <= Math.max(kept, TRIMMED_IN_PLACE)) {
      return false;
    }
    long room = Math.min(PASSED_BYTES_MAX, trimmed * RedisLimits.REPLY_OVERHEAD);
    try (FoundList.Walk walk = list.found().orElseThrow().walk(LEFT, first, kept)) {
      while (room >= 0 && walk.next()) {
        room -= walk.value().length();
      }
    }
    return room >= 0;
  }
}
