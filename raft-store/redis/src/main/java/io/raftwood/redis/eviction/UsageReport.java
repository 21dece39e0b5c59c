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
  private static final Layout<Part> PART =
      f ->
          new Part(
              f.text(Part::group),
              f.count(Part::slotEpoch, 0, Integer.MAX_VALUE),
              f.count(Part::database, 0, KvLimits.DATABASES - 1),
              f.counter(Part::bytes),
              f.flag(Part::mayEvict),
              f.flag(Part::exhausted));
  private static final Layout<Long> READ = f -> f.u64(read -> read);

  public static final Layout<UsageReport> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new UsageReport(
                  f.list(UsageReport::parts, PART),
                  f.counter(UsageReport::evicted),
                  f.list(UsageReport::reads, READ, PendingReads.CAPACITY)));

  /**
   * What one group has of a limited database.
   *
   * @param bytes without the keys that are being evicted
   * @param mayEvict false for a database 0 that may not be flushed
   * @param exhausted whether it has no key that the policy lets go
   */
  public record Part(
      String group, int slotEpoch, int database, long bytes, boolean mayEvict, boolean exhausted) {}

  boolean isEmpty() {
    return parts.isEmpty() && evicted == 0 && reads.isEmpty();
  }
}
