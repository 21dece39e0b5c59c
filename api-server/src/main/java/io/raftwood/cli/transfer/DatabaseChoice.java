package io.raftwood.cli.transfer;

import io.raftwood.kv.KvLimits;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The databases of a Redis that are imported, and where their keys go.
 *
 * @param source the one that is read, or the first if {@code all} are
 * @param target the one that its keys go to
 * @param all whether each database is copied to the one of the same number
 */
record DatabaseChoice(int source, int target, boolean all) {
  static final DatabaseChoice ALL = new DatabaseChoice(0, 0, true);

  /** Whether the keys of the source's {@code database} are imported. */
  boolean includes(int database) {
    return all ? database < KvLimits.DATABASES : database == source;
  }

  /** The source's database whose keys go to {@code database}. */
  int sourceOf(int database) {
    return all ? database : source;
  }

  /** The target's databases that get keys from {@code redis}, ascending; never none. */
  List<Integer> targets(RedisInfo redis) {
    return all
        ? IntStream.range(0, KvLimits.DATABASES)
            .filter(database -> database == 0 || redis.databases().containsKey(database))
            .boxed()
            .toList()
        : List.of(target);
  }

  /** The suffix that identifies this choice in a state file; empty for the default. */
  String description() {
    return all ? " all databases" : target == 0 ? "" : " to " + target;
  }
}
