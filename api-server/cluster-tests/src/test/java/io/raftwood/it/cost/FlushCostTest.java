package io.raftwood.it.cost;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.StorageWork;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.FlushMachine;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What flushes cost on RocksDB. {@code -Draftwood.it.flush-keys} sets the size of a large database,
 * and {@code flush-databases} their numbers.
 */
@Tag("cluster")
@Tag("long")
class FlushCostTest {
  private static final int KEYS = TestSettings.number("flush-keys", 104_000);
  private static final int FEWER_KEYS = Math.max(102_000, KEYS / 5);
  private static final int PER_CALL = 2000;

  /** Keys of all types, a seventh with an expiry, whose values are cut from a random text. */
  private static final String FILL =
      """
      for i = tonumber(ARGV[1]), ARGV[1] + ARGV[2] - 1 do
        local at = i * 7919 % (#ARGV[3] - 300) + 1
        local k, v = 'key:' .. i, string.sub(ARGV[3], at, at + 299)
        local writes = {{'hset', k, 'f', v}, {'sadd', k, i}, {'zadd', k, i, i}, {'rpush', k, v},
          {'xadd', k, '1-1', 'f', v}}
        redis.call(unpack(writes[i % 10] or {'set', k, v}))
        if i % 7 == 0 then redis.call('expire', k, 86400) end
      end
      return redis.status_reply('OK')\
      """;

  private final Random random = new Random(1);
  @TempDir Path directory;

  static Stream<Integer> databases() {
    return DatabaseSet.parse(TestSettings.text("flush-databases", "0"))
        .orElseThrow()
        .numbers()
        .stream();
  }

  private String[] fill(int first, int count) {
    byte[] noise = new byte[200 + 20 * count];
    random.nextBytes(noise);
    return new String[] {
      "EVAL", FILL, "0", "" + first, "" + count, HexFormat.of().formatHex(noise)
    };
  }

  private static void call(InMemoryRedis group, int database, String... words) {
    assertThat(group.callIn(database, Stream.of(words).map(Bytes::utf8).toList()))
        .isNotInstanceOf(RedisReply.Error.class);
  }

  private void onRocksDb(BiConsumer<Tablet, InMemoryRedis> test) {
    try (RocksDbTabletStore store =
            new RocksDbTabletStore(directory.resolve("tablets"), RocksDbSettings.DEFAULT);
        Tablet tablet = store.open("data-0")) {
      test.accept(tablet, new InMemoryRedis(tablet, FeatureLevel.NEWEST));
    }
  }

  @ParameterizedTest
  @MethodSource("databases")
  void moreKeysCostNoMoreRows(int database) {
    List<Cost> costs = new ArrayList<>();
    onRocksDb((tablet, group) -> {
      for (int keys = PER_CALL; keys <= KEYS; keys += PER_CALL) {
        call(group, database, fill(keys, PER_CALL));
        if (keys == FEWER_KEYS || keys == KEYS) {
          costs.add(costOfFlush(tablet, database));
        }
      }
    });

    TestSettings.say(
        "flush", "database %d, %d and %d keys: %s".formatted(database, FEWER_KEYS, KEYS, costs));
    assertThat(costs).hasSize(2).containsOnly(costs.get(0));
    assertThat(costs.get(0).rowsRead() + costs.get(0).rowsWritten()).isLessThan(20);
  }

  private record Cost(int rowsRead, int rowsWritten, int ranges) {}

  /** Applies a flush to a batch that is not committed. */
  private static Cost costOfFlush(Tablet tablet, int database) {
    Counted rows = new Counted(tablet, new AtomicInteger());
    OverlayBatch batch = new OverlayBatch(rows);
    new FlushMachine()
        .apply(
            new ApplyContext(batch, 1, 0, FeatureLevel.NEWEST),
            FlushCommand.LAYOUT.encode(new FlushCommand(DatabaseSet.of(database), database == 0)));
    return new Cost(rows.read().get(), batch.changes(), batch.deletedRanges().size());
  }

  /** A scan counts as one row more than its whole range has. */
  private record Counted(StorageView view, AtomicInteger read) implements StorageView {
    @Override
    public Optional<Bytes> get(Bytes key) {
      read.incrementAndGet();
      return view.get(key);
    }

    @Override
    public StorageCursor scan(KeyRange range) {
      return view.scan(counted(range));
    }

    @Override
    public StorageCursor scanBackward(KeyRange range) {
      return view.scanBackward(counted(range));
    }

    private KeyRange counted(KeyRange range) {
      try (StorageCursor rows = view.scan(range)) {
        do {
          read.incrementAndGet();
        } while (rows.next());
      }
      return range;
    }
  }

  @Test
  void thousandsOfSmallFlushesDoNotSlowScans() {
    onRocksDb((tablet, group) -> {
      StorageWork work = new StorageWork(directory.resolve("counters"));
      long[] passed = new long[20];
      for (int round = 0; round < 2000; round++) {
        call(group, 3, fill(10 * round, 10));
        passed[round / 100] +=
            work.of(() -> {
              call(group, 3, "KEYS", "*");
              call(group, 3, "FLUSHDB");
            });
      }
      TestSettings.say("flush", "rows passed in each 100 flushes: " + Arrays.toString(passed));
      assertThat(passed[19]).isLessThan(2 * passed[0]);
    });
  }

  @ParameterizedTest
  @MethodSource("databases")
  void aLargeFlushTellsItsClientsAndFreesTheDisk(int database) throws IOException {
    int port = FreePorts.take(1).get(0);
    ClusterSpec spec =
        ClusterSpec.calm()
            .withNodes(1)
            .with("redis.port", "" + port)
            .with("storage.flush-interval", TestSettings.text("flush-interval", "1s"));
    try (Cluster cluster = EmbeddedCluster.start(spec, directory);
        HustdbClient http = cluster.client(0, Cluster.CHECK_TIMEOUT);
        RespClient client = connect(port, database);
        RespClient blocked = connect(port, database);
        RespClient tracking = connect(port, database);
        RespClient watching = connect(port, database)) {
      client.ask("XGROUP", "CREATE", "jobs", "g", "$", "MKSTREAM");
      blocked.send("XREADGROUP GROUP g c BLOCK 0 STREAMS jobs >\r\n");
      for (int first = 0; first < KEYS; first += PER_CALL) {
        assertThat(client.ask(fill(first, PER_CALL))).isEqualTo("+OK\r\n");
      }
      tracking.ask("HELLO", "3");
      tracking.ask("CLIENT", "TRACKING", "ON");
      tracking.ask("GET", "key:0");
      watching.ask("WATCH", "key:0");
      watching.ask("MULTI");
      watching.ask("SET", "key:0", "stale");
      Map<String, Integer> watches =
          Map.of(
              watch(http, "kind=object&prefix=key:&db=" + database), 410,
              watch(http, "kind=object&db=9"), 200,
              watch(http, "kind=hash"), 200,
              watch(http, "key=key:0"), database == 0 ? 410 : 200);
      Path data = cluster.node(0).data();
      long before = tableBytes(data.toFile());

      assertThat(client.ask("FLUSHDB")).isEqualTo("+OK\r\n");

      assertThat(client.ask("KEYS", "*")).isEqualTo("*0\r\n");
      assertThat(blocked.reply()).startsWith("-UNBLOCKED");
      assertThat(tracking.reply()).endsWith("invalidate\r\n_\r\n");
      assertThat(watching.ask("EXEC")).isEqualTo("*-1\r\n");
      for (Map.Entry<String, Integer> watch : watches.entrySet()) {
        assertThat(http.request("GET", watch.getKey(), new byte[0]).status())
            .as(watch.getKey())
            .isEqualTo(watch.getValue());
      }
      long start = System.nanoTime();
      Await.until(
          "the disk is free", Duration.ofMinutes(5), () -> tableBytes(data.toFile()) < before / 20);
      TestSettings.say(
          "flush",
          "%d bytes of tables freed in %s"
              .formatted(before, Duration.ofNanos(System.nanoTime() - start)));
    }
  }

  private static RespClient connect(int port, int database) throws IOException {
    RespClient client = new RespClient(port);
    client.ask("SELECT", "" + database);
    return client;
  }

  /** The request for the changes from now on. */
  private static String watch(HustdbClient http, String filter) throws IOException {
    String target = "/watch?wait=0s&" + filter;
    return target
        + "&from="
        + JSON.parseObject(http.request("GET", target, new byte[0]).text()).getString("cursor");
  }

  /** Of tablets and snapshots. Files may vanish meanwhile. */
  private static long tableBytes(File file) {
    File[] children = file.listFiles();
    if (children != null) {
      return Stream.of(children).mapToLong(FlushCostTest::tableBytes).sum();
    }
    return file.getName().matches(".*\\.(sst|blob)") ? file.length() : 0;
  }
}
