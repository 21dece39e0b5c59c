package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import java.io.IOException;

/**
 * Ever new pages without a TTL in a database that evicts: strings, hashes and JSON documents. A
 * page may be gone, but never wrong.
 */
final class SoakCache implements SoakLoad {
  static final double RATE = SoakPlan.rate(1);

  private static final int PAGES_PER_STEP = 10;

  /** Large enough for blob files. */
  private static final int PAGE_BYTES = 5000;

  private static final int PAGES_MAX =
      (int) (RATE * PAGES_PER_STEP * SoakPlan.part(24, 30).toSeconds());

  static final long LIMIT_BYTES = (long) PAGES_MAX * PAGE_BYTES;

  private final SoakClient client;
  private int written;
  private int hits;

  SoakCache(SoakCluster cluster) {
    client = new SoakClient(cluster, SoakPlan.CACHE_DATABASE);
  }

  @Override
  public void step() throws IOException {
    client.pipeline(written, PAGES_PER_STEP, SoakCache::set);
    int page = Math.max(0, written - PAGES_MAX / 4);
    written += PAGES_PER_STEP;
    for (String reply : client.pipeline(page, PAGES_PER_STEP, SoakCache::get)) {
      String found = SoakClient.text(reply);
      assertThat(found).as("page %d", page).isIn("", content(page));
      hits += found.isEmpty() ? 0 : 1;
      page++;
    }
  }

  private static boolean isDocument(int page) {
    return page % 3 == 0;
  }

  private static String content(int page) {
    String text = SoakClient.value(page, PAGE_BYTES);
    return isDocument(page) ? "{\"page\":%d,\"parts\":[\"%s\"]}".formatted(page, text) : text;
  }

  private static String set(int page) {
    return isDocument(page)
        ? RespClient.request("JSON.SET", "document:" + page, "$", content(page))
        : SoakRegisters.RedisKeys.set(page, content(page));
  }

  private static String get(int page) {
    return isDocument(page)
        ? RespClient.request("JSON.GET", "document:" + page)
        : SoakRegisters.RedisKeys.get(page);
  }

  @Override
  public String verify() throws IOException {
    long pages = client.number("DBSIZE");
    assertThat(pages).as("cached pages").isBetween(PAGES_MAX * 3L / 4, PAGES_MAX * 5L / 4);
    assertThat(hits).as("hits of recent pages").isGreaterThan(written / 2);
    return "%d of %d pages are left where %d fit, %d hits"
        .formatted(pages, written, PAGES_MAX, hits);
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
