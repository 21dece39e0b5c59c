package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.CliProcess;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.it.applications.Application;
import io.raftwood.it.applications.JobQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of the runbook's "Somebody deleted data", while BullMQ works in another database.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@Tag("release")
class DeletedDataIT {
  private static final Path RUNBOOK = Checkout.path("docs/operations/runbook.md");
  private static final int ORDERS = TestSettings.number("deleted-orders", 1200);
  private static final int PIPELINE = 100;

  @TempDir Path directory;

  @Test
  void aFlushedDatabaseComesBackAndAJobQueueNoticesNothing() throws IOException {
    Application.assumeInstalled();
    List<Integer> ports = FreePorts.take(3);
    ClusterSpec spec = ClusterSpec.calm().with("history.retention", "1h");
    for (int i = 0; i < ports.size(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", ports.get(i).toString()));
    }
    try (Cluster cluster = ProcessCluster.start(spec, directory);
        JobQueue queue = new JobQueue(JobQueue.Library.BULLMQ, ports, directory);
        RespClient shop = new RespClient(ports.get(1))) {
      // These jobs wait at the moment of the flush, and must not come back with the orders.
      queue.submit(20);
      queue.awaitSubmitted();
      Await.until(
          "history has begun",
          Cluster.READY_LIMIT,
          () -> new CommandsHere(cluster).run("backup history -o json").out().contains("\"now\""),
          cluster::logs);

      queue.keepSubmitting(TestSettings.number("job-rate", 20));
      shop.ask("SELECT", "3");
      placeOrders(shop, 0, ORDERS);
      String moment = flush(cluster, shop);
      placeOrders(shop, ORDERS, ORDERS + 2);
      queue.startWorkers(1);
      queue.awaitNewJobDone();

      followRunbook(cluster, moment, shop);
      assertOrders(shop, 0, ORDERS);
      assertThat(shop.ask("DBSIZE")).isEqualTo(":" + (ORDERS + 2 + 3) + "\r\n");
      shop.ask("SELECT", "15");
      assertOrders(shop, ORDERS, ORDERS + 2);

      queue.awaitNewJobDone();
      queue.stopSubmitting();
      queue.awaitAllDone();
      TestSettings.say("deleted data", queue.summary());
      assertThat(queue.failures()).isEmpty();
      assertThat(queue.reportedErrors()).isEmpty();
      assertThat(queue.repeated() + queue.exitedWorkers()).as(queue::toString).isZero();
      cluster.awaitEqualReplicas();
    }
  }

  /** Flushes the shop's database; returns the positions in the audit log. */
  private static String flush(Cluster cluster, RespClient shop) throws IOException {
    assertThat(shop.ask("FLUSHDB")).isEqualTo("+OK\r\n");
    return IntStream.range(0, cluster.size())
        .mapToObj(node -> cluster.node(node).logLines())
        .flatMap(List::stream)
        .filter(line -> line.contains("AuditLog: action=flush"))
        .map(line -> line.replaceAll(".* before=(\\S+).*", "$1"))
        .findFirst()
        .orElseThrow();
  }

  private void followRunbook(Cluster cluster, String moment, RespClient shop) throws IOException {
    List<String> conflicts = new ArrayList<>();
    for (String command : commands()) {
      if (command.contains("--overwrite") && !command.contains("--dry-run")) {
        assertThat(conflicts)
            .map(line -> line.replace("exists: database 3, key ", ""))
            .containsExactlyInAnyOrder("count", "queue", "log");
        assertOrders(shop, ORDERS, ORDERS + 2);
      }
      String line =
          command
              .replace("MOMENT", moment)
              .replace("-e E", "-e " + CliProcess.endpoints(cluster))
              .replaceAll("\\w+\\.backup", directory + "/$0");
      String out = new CommandsHere(cluster).run(line).ok();
      TestSettings.say("deleted data", command + "\n" + out.strip());
      out.lines().filter(said -> said.startsWith("exists: ")).forEach(conflicts::add);
    }
  }

  private static List<String> commands() throws IOException {
    return Files.readAllLines(RUNBOOK).stream()
        .dropWhile(line -> !line.equals("## Somebody deleted data"))
        .skip(1)
        .takeWhile(line -> !line.startsWith("#"))
        .filter(line -> line.matches(" {4,}raftwood .*"))
        .map(line -> line.replaceAll("^ +raftwood | +#.*", ""))
        .toList();
  }

  private static void placeOrders(RespClient shop, int from, int to) throws IOException {
    forEachOrder(
        shop,
        from,
        to,
        "HSET order:# item i#\r\nINCR count\r\nRPUSH queue #\r\nXADD log 1-# order #\r\n",
        (order, replies) -> assertThat(replies).matches("(?s):1\r\n:\\d+\r\n:\\d+\r\n\\$.*"));
  }

  private static void assertOrders(RespClient shop, int from, int to) throws IOException {
    assertThat(shop.ask("GET", "count")).endsWith("\n" + (to - from) + "\r\n");
    assertThat(shop.ask("XLEN", "log")).isEqualTo(":" + (to - from) + "\r\n");
    assertThat(shop.ask("LRANGE", "queue", "0", "-1"))
        .isEqualTo(
            RespClient.request(
                IntStream.range(from, to).mapToObj(String::valueOf).toArray(String[]::new)));
    forEachOrder(
        shop,
        from,
        to,
        "HGET order:# item\r\nXRANGE log 1-# 1-#\r\n",
        (order, replies) ->
            assertThat(replies).contains("\ni" + order + "\r").endsWith("\n" + order + "\r\n"));
  }

  /** Sends {@code calls} with each order's number in the place of {@code #}. */
  private static void forEachOrder(
      RespClient shop, int from, int to, String calls, BiConsumer<Integer, String> check)
      throws IOException {
    for (int first = from; first < to; first += PIPELINE) {
      List<Integer> orders =
          IntStream.range(first, Math.min(to, first + PIPELINE)).boxed().toList();
      shop.send(
          orders.stream()
              .map(order -> calls.replace("#", order.toString()))
              .collect(Collectors.joining()));
      for (int order : orders) {
        check.accept(order, replies(shop, calls.lines().count()));
      }
    }
  }

  private static String replies(RespClient shop, long count) throws IOException {
    return count == 0 ? "" : shop.reply() + replies(shop, count - 1);
  }
}
