package io.raftwood.redis.eviction;

import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import java.util.List;

/**
 * What a node tells all others while a database has a limit. Any report may be lost.
 *
 * @param parts of the groups that it leads
 * @param evicted how many keys those have evicted since the last report
 * @param reads of its clients since then: the hash of each key, with its slot
 */
public record UsageReport(List<Part> parts, long evicted, List<Long> reads) {
  /** Nodes of 1.3.0 send this format while they know no age. */
  private static final int PLAIN = 1;

  private static final int WITH_AGES = 2;

  /** Sent only with such bytes, which exist from level 10. */
  private static final int WITH_KEPT_BYTES = 3;

  private static final Layout<Age> AGE = f -> new Age(f.counter(Age::millis), f.flag(Age::orMore));

  private static final Layout<Long> READ = f -> f.u64(read -> read);

  public static final Layout<UsageReport> LAYOUT =
      f -> {
        int format = f.count(UsageReport::format, PLAIN, WITH_KEPT_BYTES);
        return new UsageReport(
            f.list(UsageReport::parts, part(format)),
            f.counter(UsageReport::evicted),
            f.list(UsageReport::reads, READ, PendingReads.CAPACITY));
      };

  private static Layout<Part> part(int format) {
    return f ->
        new Part(
            f.text(Part::group),
            f.count(Part::slotEpoch, 0, Integer.MAX_VALUE),
            f.count(Part::database, 0, KvLimits.DATABASES - 1),
            f.counter(Part::bytes),
            f.flag(Part::mayEvict),
            f.flag(Part::exhausted),
            format >= WITH_AGES ? f.field(Part::age, AGE) : Age.UNKNOWN,
            format >= WITH_KEPT_BYTES ? f.counter(Part::keptBytes) : 0);
  }

  private int format() {
    return parts.stream().anyMatch(part -> part.keptBytes() > 0) ? WITH_KEPT_BYTES : WITH_AGES;
  }

  /**
   * For how long keys have not been used.
   *
   * @param orMore whether that was before their leader began to watch
   */
  public record Age(long millis, boolean orMore) {
    static final Age UNKNOWN = new Age(0, true);

    boolean isBelow(long least) {
      return !orMore && millis < least;
    }
  }

  /**
   * What one group has of a limited database.
   *
   * @param bytes without the keys that are being evicted
   * @param mayEvict false for a database 0 that may not be flushed
   * @param exhausted whether it has no key that the policy lets go
   * @param age of its next victims
   * @param keptBytes the part of {@code bytes} that tables and trees have
   */
  public record Part(
      String group,
      int slotEpoch,
      int database,
      long bytes,
      boolean mayEvict,
      boolean exhausted,
      Age age,
      long keptBytes) {}

  boolean isEmpty() {
    return parts.isEmpty() && evicted == 0 && reads.isEmpty();
  }
}
