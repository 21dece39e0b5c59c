package io.raftwood.bench.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The share of misses, from counters that begin again at each restart. */
class ColdReadsCheckTest {
  private final ColdReadsCheck check = new ColdReadsCheck();

  @Test
  void increasesAreAddedOverNodesAndRestarts() {
    scrape(0, 5, 1000);
    scrape(1, 0, 0);
    scrape(0, 45, 1010);
    scrape(0, 50, 10);
    scrape(1, 60, 30);
    assertThat(check.result().green()).isTrue();
    assertThat(check.result().detail()).startsWith("150 of 200 queries (75 %)");
  }

  @Test
  void halfOrNoDataIsNotGreen() {
    check.saw(0, "");
    assertThat(check.result().green()).isFalse();
    scrape(0, 50, 50);
    assertThat(check.result().green()).isFalse();
  }

  private void scrape(int node, double cold, double inline) {
    check.saw(
        node,
        """
        raftwood_storage_cold_reads_total{lane="ahead"} %1$s
        raftwood_storage_cold_reads_total{lane="short"} %1$s
        raftwood_storage_inline_reads_total %2$s
        """
            .formatted(cold, inline));
  }
}
