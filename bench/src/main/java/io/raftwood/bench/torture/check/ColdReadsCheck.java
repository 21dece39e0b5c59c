package io.raftwood.bench.torture.check;

import java.util.HashMap;
import java.util.Map;

/**
 * Whether most queries missed the caches, by the nodes' metrics; else a run says little about cold
 * reads. Thread-safe.
 */
public final class ColdReadsCheck {
  private static final String NAME = "cold reads: most missed";

  // Every query that misses begins in this lane; the others would count some twice.
  private static final String COLD = "raftwood_storage_cold_reads_total{lane=\"short\"} ";
  private static final String INLINE = "raftwood_storage_inline_reads_total ";

  private final Map<Integer, Counts> last = new HashMap<>();
  private long cold;
  private long inline;

  private record Counts(long cold, long inline) {}

  /** Takes a scrape of a node. What it counted before the first one is left out. */
  public synchronized void saw(int node, String metrics) {
    Counts now = new Counts(value(metrics, COLD), value(metrics, INLINE));
    Counts before = last.getOrDefault(node, now);
    boolean restarted = now.cold < before.cold || now.inline < before.inline;
    cold += now.cold - (restarted ? 0 : before.cold);
    inline += now.inline - (restarted ? 0 : before.inline);
    last.put(node, now);
  }

  private static long value(String metrics, String series) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(series.length())))
        .sum();
  }

  /** Too few misses are inconclusive: they are no bug of the servers. */
  public synchronized CheckResult result() {
    long all = cold + inline;
    String share =
        "%d of %d queries (%d %%) went to the read pool"
            .formatted(cold, all, 100 * cold / Math.max(1, all));
    // Some always hit, so without any the metric is missing.
    return cold > inline && inline > 0
        ? CheckResult.passed(NAME, share)
        : CheckResult.unknown(NAME, share);
  }
}
