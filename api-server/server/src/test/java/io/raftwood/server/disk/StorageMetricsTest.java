package io.raftwood.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageMetricsTest {
  private static final Bytes OBJECT = new ByteWriter().u8(Keyspace.ELEMENT.tag()).u64(1).toBytes();
  private static final Bytes ROW = new ByteWriter().raw(OBJECT).u8(1).toBytes();
  private static final Bytes SCRIPT = Bytes.of(Keyspace.SCRIPT.tag(), 1);
  private static final KeyRange ROWS = KeyRange.prefix(OBJECT);

  private final PrometheusRegistry registry = new PrometheusRegistry();

  @Test
  void eachCacheMissesFirstAndHitsThen(@TempDir Path directory) throws IOException {
    try (var store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT, new DiskReads(0))) {
      new StorageMetrics(store.disk()).register(registry);
      try (Tablet tablet = store.open("g")) {
        StorageBatch batch = tablet.newBatch();
        batch.put(ROW, ROW);
        batch.put(SCRIPT, SCRIPT);
        tablet.commit(batch);
        assertThat(changedBy(() -> tablet.get(ROW))).contains("unwritten hit");
      }
      try (Tablet tablet = store.open("g")) {
        assertThat(changedBy(() -> tablet.get(ROW)))
            .contains(
                "unwritten miss",
                "row miss",
                "block miss",
                "raftwood_storage_disk_read_seconds_count 1");
        assertThat(changedBy(() -> tablet.get(ROW)))
            .contains("row hit")
            .noneMatch(line -> line.contains("disk_read"));
        Runnable query = () -> walk(tablet.first(ROWS, false, 2));
        assertThat(changedBy(query)).contains("range miss", "block hit");
        assertThat(changedBy(query)).contains("range hit");
        Runnable apply =
            () -> {
              walk(tablet.newBatch().scan(ROWS));
              tablet.newBatch().get(SCRIPT);
            };
        assertThat(changedBy(apply)).contains("window miss", "script miss");
        assertThat(changedBy(apply)).contains("window hit", "script hit");
      }
    }
  }

  private static void walk(StorageCursor rows) {
    try (rows) {
      assertThat(List.of(rows.next(), rows.next())).containsExactly(true, false);
    }
  }

  /** The changed lines of a scrape; of a cache's line only the labels. */
  private List<String> changedBy(Runnable reads) throws IOException {
    List<String> before = scrape();
    reads.run();
    List<String> lines = new ArrayList<>(scrape());
    lines.removeAll(before);
    lines.replaceAll(line -> line.replaceAll(".*cache=\"(.*)\",result=\"(.*)\".*", "$1 $2"));
    return lines;
  }

  private List<String> scrape() throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(text, registry.scrape());
    return text.toString(StandardCharsets.UTF_8).lines().toList();
  }
}
