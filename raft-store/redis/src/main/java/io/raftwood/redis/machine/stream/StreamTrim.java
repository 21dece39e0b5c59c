package io.raftwood.redis.machine.stream;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.StoredStream;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.level.LevelLimits;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.AbortedException;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.StreamArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The options by which {@code XADD} and {@code XTRIM} trim, and the trimming. For one command. */
final class StreamTrim {
  /** With {@code ~}, entries go in multiples of this, or all. */
  private static final int BLOCK = 100;

  private static final long DEFAULT_LIMIT = 10_000;

  /** If more entries are trimmed, their rows are left to a purge. */
  private static final int REMOVED_AT_ONCE = 1000;

  private OptionalLong maxLength = OptionalLong.empty();
  private Optional<StreamId> minId = Optional.empty();
  private OptionalLong limit = OptionalLong.empty();
  private boolean approximate;

  /** The first IDs, as far as they were read. */
  private final List<StreamId> front = new ArrayList<>();

  private long readMax;
  private long counted;

  /** Of the entries on the side of the cut from which it was found. */
  private long passedBytes;

  private Optional<StreamId> kept = Optional.empty();

  /** Parses the option {@code name} if it is a trim option, and returns whether it is. */
  boolean read(String name, Arguments arguments) {
    if (!arguments.hasNext()) {
      return false;
    }
    switch (name) {
      case "maxlen" -> maxLength = OptionalLong.of(count(threshold(arguments), "MAXLEN"));
      case "minid" -> minId = Optional.of(StreamArguments.id(threshold(arguments)));
      case "limit" -> limit = OptionalLong.of(count(arguments.any(), "LIMIT"));
      default -> {
        return false;
      }
    }
    return true;
  }

  private static long count(Bytes argument, String option) {
    return StreamArguments.atLeast(0, argument, "The " + option + " argument must be >= 0.");
  }

  private Bytes threshold(Arguments arguments) {
    if (isAsked()) {
      throw wrong("MAXLEN and MINID options at the same time are not compatible");
    }
    Bytes next = arguments.any();
    approximate = arguments.hasNext() && StreamArguments.is(next, '~');
    boolean exact = arguments.hasNext() && StreamArguments.is(next, '=');
    return approximate || exact ? arguments.any() : next;
  }

  private boolean isAsked() {
    return maxLength.isPresent() || minId.isPresent();
  }

  /** Checks the options together; {@code required} says whether they must ask for a trim. */
  void check(boolean required) {
    if (!isAsked() && limit.orElse(0) > 0) {
      throw wrong("LIMIT cannot be used without specifying a trimming strategy");
    }
    if (!isAsked() && required) {
      throw wrong("XTRIM must be called with a trimming strategy");
    }
    if (limit.isPresent() && !approximate) {
      throw wrong("LIMIT cannot be used without the special ~ option");
    }
  }

  private static RedisSyntaxException wrong(String why) {
    return RedisSyntaxException.of("syntax error, " + why);
  }

  /** Trims {@code stream}, and returns the number of removed entries. */
  long apply(StoredStream stream, int level) {
    readMax = LevelLimits.of(level).elementsRead();
    long most = approximate ? limit.orElse(DEFAULT_LIMIT) : 0;
    most = most == 0 ? Long.MAX_VALUE : most;
    long count = Math.min(most, excess(stream, most));
    if (approximate && count < stream.length()) {
      count -= count % BLOCK;
    }
    if (count > 0) {
      boolean backward = findKept(stream, count);
      List<StreamId> known = front.subList(0, (int) Math.min(count, front.size()));
      stream.trim(count, known, kept, passedBytes, backward);
    }
    return count;
  }

  /** How many entries the threshold would remove; counting may stop at {@code most}. */
  private long excess(StoredStream stream, long most) {
    if (minId.isEmpty()) {
      return Math.max(0, stream.length() - maxLength.orElse(Long.MAX_VALUE));
    }
    if (stream.counters().lastId().isBefore(minId.get())) {
      return stream.length();
    }
    if (!stream.firstId().isBefore(minId.get())) {
      return 0;
    }
    StreamId last = minId.get().previous().orElseThrow();
    counted = 0;
    long enough = Math.min(most, readMax);
    if (stream.ids(StreamId.MIN, last, false, id -> ++counted < enough) || counted == most) {
      return counted;
    }
    counted = 0;
    if (!stream.ids(minId.get(), StreamId.MAX, true, id -> ++counted < readMax)) {
      throw new AbortedException(LimitErrors.STREAM_TRIM);
    }
    return stream.length() - counted;
  }

  /**
   * Finds the entry after the first {@code count}, from the nearer end if they are many; returns
   * whether it came from the last entry.
   */
  private boolean findKept(StoredStream stream, long count) {
    long rest = stream.length() - count;
    boolean few = count <= REMOVED_AT_ONCE;
    boolean backward = !few && rest < count;
    long steps = backward ? rest : count + Math.min(1, rest);
    if (steps > readMax) {
      throw new AbortedException(LimitErrors.STREAM_TRIM);
    }
    counted = 0;
    if (steps > 0) {
      stream.sizes(
          backward,
          (id, bytes) -> {
            passedBytes += counted < count ? bytes : 0;
            if (few) {
              front.add(id);
            }
            kept = rest > 0 ? Optional.of(id) : Optional.empty();
            return ++counted < steps;
          });
    }
    return backward;
  }
}
