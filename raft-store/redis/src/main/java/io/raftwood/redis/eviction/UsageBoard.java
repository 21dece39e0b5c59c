package io.raftwood.redis.eviction;

import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latest size of each limited database in each group. In doubt it counts too little, which
 * loses no key. Changed by one thread, read by any.
 */
public final class UsageBoard {
  /** Outlasts an election. */
  static final Duration VALIDITY = Duration.ofSeconds(15);

  /** Ages come from samples. Groups with this much of the greatest evict side by side. */
  private static final double LIKE_AGE = 0.75;

  private final List<Map<String, Heard>> databases =
      Stream.<Map<String, Heard>>generate(ConcurrentHashMap::new)
          .limit(KvLimits.DATABASES)
          .toList();

  private record Heard(UsageReport.Part part, long nanos) {}

  /**
   * The other groups of a database, as one that is about to evict sees them.
   *
   * @param leastMillis it evicts no younger keys, since they have older ones
   * @param sparedBytes of all tables and trees, and of the keys of those that evict nothing now,
   *     since these are younger or must stay
   * @param undecided whether one has not said yet how old its keys are
   */
  record Rivals(long leastMillis, long sparedBytes, boolean undecided) {}

  /** For a group that ignores the ages of the others. */
  Rivals noRivals(int database) {
    return new Rivals(0, keptBytes(database), false);
  }

  Rivals rivals(int database, String group, UsageReport.Age own) {
    List<UsageReport.Part> others =
        databases.get(database).values().stream()
            .map(Heard::part)
            .filter(part -> !part.group().equals(group))
            .toList();
    long oldest =
        others.stream()
            .filter(part -> !part.exhausted())
            .mapToLong(part -> part.age().millis())
            .max()
            .orElse(0);
    long least = (long) (LIKE_AGE * Math.max(oldest, own.millis()));
    return new Rivals(
        (long) (LIKE_AGE * oldest),
        keptBytes(database)
            + others.stream()
                .filter(part -> part.exhausted() || part.age().isBelow(least))
                .mapToLong(part -> part.bytes() - part.keptBytes())
                .sum(),
        others.stream()
            .anyMatch(part -> !part.exhausted() && part.age().equals(UsageReport.Age.UNKNOWN)));
  }

  void put(UsageReport.Part part, long nanos) {
    databases.get(part.database()).put(part.group(), new Heard(part, nanos));
  }

  /** Forgets old sizes. One from before a split would count the child's keys twice. */
  void prune(List<DatabaseLimit> limits, List<EvictionHost.Group> groups, long nanos) {
    Map<String, Integer> epochs =
        groups.stream()
            .collect(Collectors.toMap(EvictionHost.Group::name, EvictionHost.Group::slotEpoch));
    for (Map<String, Heard> parts : databases) {
      parts
          .values()
          .removeIf(heard ->
              !limits.get(heard.part().database()).isSet()
                  || nanos - heard.nanos() > VALIDITY.toNanos()
                  || heard.part().slotEpoch()
                      < epochs.getOrDefault(heard.part().group(), Integer.MAX_VALUE));
    }
  }

  /** Empty unless the database has a limit, and the group's leader has reported lately. */
  public Optional<Long> bytes(int database, String group) {
    return Optional.ofNullable(databases.get(database).get(group))
        .map(heard -> heard.part().bytes());
  }

  long bytes(int database) {
    return databases.get(database).values().stream().mapToLong(heard -> heard.part().bytes()).sum();
  }

  private long keptBytes(int database) {
    return databases.get(database).values().stream()
        .mapToLong(heard -> heard.part().keptBytes())
        .sum();
  }

  /**
   * Whether evicting keys can bring {@code database} down to {@code limit}. If its tables and trees
   * alone exceed that, it would lose all keys for nothing.
   */
  boolean canShrinkTo(int database, DatabaseLimit limit) {
    return limit.evicts() && keptBytes(database) <= limit.bytes();
  }

  /** Whether no key of {@code database} can go. */
  boolean isExhausted(int database) {
    return !mayEvict(database)
        || databases.get(database).values().stream().allMatch(heard -> heard.part().exhausted());
  }

  /** If only some groups evicted, they would lose all their keys to make room for the others. */
  boolean mayEvict(int database) {
    return databases.get(database).values().stream().allMatch(heard -> heard.part().mayEvict());
  }
}
