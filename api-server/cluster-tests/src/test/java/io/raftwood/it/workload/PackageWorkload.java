package io.raftwood.it.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.client.RequestDetails;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Package records of Debian go in, and come out of every node byte for byte. Leaves no records
 * behind.
 */
final class PackageWorkload implements Workload {
  private static final String NAME = "packages";
  private static final int CONNECTIONS = 32;
  private static final int BATCH = 50;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PHASE_LIMIT = Duration.ofMinutes(10);
  private static final Duration RECORD_LIMIT = Duration.ofMinutes(2);
  private static final long RETRY_NANOS = 20_000_000;

  private final Cluster cluster;
  private final List<PackageRecords.Entry> records;
  private final Progress progress;

  PackageWorkload(Cluster cluster, long seed) {
    PackageRecords loaded = PackageRecords.load(TestSettings.number("records", 3_000), seed);
    this.cluster = cluster;
    this.records = loaded.records();
    this.progress = new Progress(records.size());
    TestSettings.say(NAME, records.size() + " records, " + loaded.origin());
  }

  @Override
  public RunningClients start() {
    AtomicInteger next = new AtomicInteger();
    return RunningClients.start(
        CONNECTIONS,
        number -> {
          try (Route route = new Route(cluster, number)) {
            for (int i = next.getAndIncrement(); i < records.size(); i = next.getAndIncrement()) {
              PackageRecords.Entry record = records.get(i);
              progress.run(() -> route.putUntilAcknowledged(record));
            }
          }
        });
  }

  @Override
  public Duration limit() {
    return PHASE_LIMIT;
  }

  @Override
  public Optional<Progress> progress() {
    return Optional.of(progress);
  }

  @Override
  public void verify() throws Exception {
    assertThat(progress.done()).isEqualTo(records.size());
    readAll(cluster, 0, records, 1);
    for (int node = 1; node < cluster.size(); node++) {
      readAll(cluster, node, records, BATCH);
    }
    long rows =
        cluster.awaitEqualReplicas().stream()
            .filter(check -> check.group().startsWith("data-"))
            .mapToLong(check -> check.hashes().get(0).rows())
            .sum();
    assertThat(rows).as("rows of all data groups").isGreaterThanOrEqualTo(records.size());
    RecordBatches.delete(cluster, records.stream().map(PackageRecords.Entry::key).toList());
  }

  private static void readAll(
      Cluster cluster, int node, List<PackageRecords.Entry> records, int atOnce) throws Exception {
    AtomicInteger next = new AtomicInteger();
    RunningClients.Client reader =
        number -> {
          try (HustdbClient client = cluster.client(node, TIMEOUT)) {
            for (int i = next.getAndAdd(atOnce); i < records.size(); i = next.getAndAdd(atOnce)) {
              List<PackageRecords.Entry> some =
                  records.subList(i, Math.min(i + atOnce, records.size()));
              for (PackageRecords.Entry one : atOnce == 1 ? some : unread(client, some)) {
                read(client, one);
              }
            }
          }
        };
    try (RunningClients clients = RunningClients.start(CONNECTIONS, reader)) {
      clients.finish(PHASE_LIMIT);
    }
  }

  /** Those of {@code some} to be asked for one by one: all, if there is no answer. */
  private static List<PackageRecords.Entry> unread(
      HustdbClient client, List<PackageRecords.Entry> some) {
    try {
      return RecordBatches.unread(client, some);
    } catch (IOException e) {
      return some;
    }
  }

  /** Refusals and stale answers while leadership settles are asked again; wrong bytes never. */
  private static void read(HustdbClient client, PackageRecords.Entry record) {
    String name = new String(record.key(), StandardCharsets.ISO_8859_1);
    Await.until(
        "an answer for " + name,
        RECORD_LIMIT,
        () -> {
          KvResponse response = client.get(record.key(), RequestDetails.NONE);
          boolean settled = response.meaning() != KvResponse.Meaning.FAILED && !response.stale();
          if (settled) {
            assertThat(response.meaning()).as(name).isEqualTo(KvResponse.Meaning.OK);
            assertThat(response.value()).as(name).isEqualTo(record.value());
          }
          return settled;
        });
  }

  /** One client's way through the nodes: stays with one while it answers. */
  private static final class Route implements AutoCloseable {
    private final List<HustdbClient> nodes;
    private int current;

    Route(Cluster cluster, int start) {
      nodes =
          IntStream.range(0, cluster.size())
              .mapToObj(node -> cluster.client(node, TIMEOUT))
              .toList();
      current = start % nodes.size();
    }

    void putUntilAcknowledged(PackageRecords.Entry record) {
      long deadline = System.nanoTime() + RECORD_LIMIT.toNanos();
      KvResponse response = put(record);
      while (response.meaning() != KvResponse.Meaning.OK) {
        if (System.nanoTime() - deadline > 0) {
          throw new AssertionError("never acknowledged, last answer: " + response.detail());
        }
        Await.pause(RETRY_NANOS);
        current = (current + 1) % nodes.size();
        response = put(record);
      }
    }

    @Override
    public void close() {
      nodes.forEach(HustdbClient::close);
    }

    private KvResponse put(PackageRecords.Entry record) {
      return nodes.get(current).put(record.key(), record.value(), RequestDetails.NONE);
    }
  }
}
