package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.syntax.Arguments;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Counts things of one kind that an RDB file lacks, and names the first few. */
final class LeftOut {
  private static final int NAMED = 10;

  private final NavigableSet<String> names = new TreeSet<>();
  private long count;

  void add(Bytes name) {
    count++;
    names.add(Arguments.shown(name));
    if (names.size() > NAMED + 1) {
      names.pollLast();
    }
  }

  /** Empty if there is none; {@code format} takes the names, the count and a plural's "s". */
  Optional<String> describe(String format) {
    String named = names.stream().limit(NAMED).collect(Collectors.joining(", "));
    return count == 0
        ? Optional.empty()
        : Optional.of(
            format.formatted(
                named + (names.size() > NAMED ? ", ..." : ""), count, count == 1 ? "" : "s"));
  }
}
