package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.TableKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes answer each endpoint in each case as the table of {@code
 * docs/internals/conformance.md} says; the page has a reason for each cell that differs from the
 * original. They answer alike in database 3, while database 0 has other data under the same names.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class ConformanceTest {
  private static final int STOPPED = 2;
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final String PASSWORD = "a long password";

  /** Other data under all names of a case. */
  private static final String FILL =
      """
      {"call":"put","key":"c{n}","val":"other"}
      {"call":"hset","tb":"ch{n}","key":"f","val":"other"}
      {"call":"sadd","tb":"cs{n}","val":"m"}
      {"call":"zadd","tb":"cz{n}","val":"m","score":1}
      {"call":"cache/put","key":"cc{n}","val":"other"}
      {"call":"cache/hset","tb":"ct{n}","key":"cf{n}","val":"other"}
      """;

  private static final String LOOK =
      """
      {"call":"get","key":"c{n}"}
      {"call":"hget","tb":"ch{n}","key":"f"}
      {"call":"sismember","tb":"cs{n}","val":"m"}
      {"call":"zscore","tb":"cz{n}","val":"m"}
      {"call":"cache/get","key":"cc{n}"}
      {"call":"cache/ttl","key":"cc{n}"}
      {"call":"cache/hget","tb":"ct{n}","key":"cf{n}"}
      """;

  @TempDir Path directory;

  /** Where a client works, and how it says so. */
  private enum Place {
    DATABASE_0("", "root"),
    DATABASE_3_BY_PATH("/db/3", "root"),
    DATABASE_3_BY_LOGIN("", "root+3");

    private final String base;
    private final String login;

    Place(String base, String login) {
      this.base = base;
      this.login = login;
    }

    HttpReply ask(HustdbClient client, String method, String target, String body)
        throws IOException {
      return client.request(
          method,
          base + target,
          PlainHttp.basic(login + ":" + PASSWORD),
          body.getBytes(StandardCharsets.US_ASCII));
    }
  }

  private record Cell(String endpoint, ConformanceCase.Kind kind, ConformanceCase asked) {}

  @Test
  void everyEndpointAnswersAsThePageSays() throws Exception {
    ConformancePage page = ConformancePage.load();
    Map<Place, ConformancePage> found = new EnumMap<>(Place.class);
    for (Place place : Place.values()) {
      found.put(place, page.withoutResponses());
    }
    ClusterSpec spec =
        ClusterSpec.calm()
            .with("auth.enabled", "true")
            .with("auth.iterations", "1000")
            .with("raft.prefer-leader", "false");

    try (Cluster cluster =
            EmbeddedCluster.start(new TableKey().knownIn(spec, directory), directory);
        HustdbClient client = cluster.client(0, TIMEOUT)) {
      assertThat(new PlainHttp(cluster).addFirstUser("name=root&roles=read,write,admin", PASSWORD))
          .isEqualTo(200);
      awaitNamed(client, Optional.empty());
      play(client, EnumSet.complementOf(EnumSet.of(ConformanceCase.Kind.NODE_DOWN)), found);

      assertThat(cluster.stop(STOPPED)).isZero();
      InetSocketAddress stopped = cluster.node(STOPPED).http();
      awaitNamed(client, Optional.of(stopped.getHostString() + ":" + stopped.getPort()));
      play(client, EnumSet.of(ConformanceCase.Kind.NODE_DOWN), found);
    }

    found.forEach(
        (place, table) -> assertThat(table.text()).as("%s", place).isEqualTo(page.text()));
  }

  @Test
  void thePageHasAReasonForEachDifference() throws Exception {
    ConformancePage page = ConformancePage.load();
    assertThat(page.reasons()).containsExactlyInAnyOrderElementsOf(page.differences());
  }

  private static void play(
      HustdbClient client, Set<ConformanceCase.Kind> kinds, Map<Place, ConformancePage> found)
      throws IOException {
    for (Place place : Place.values()) {
      List<Cell> cells = cells(kinds);
      List<Cell> twins = place == Place.DATABASE_0 ? List.of() : cells;
      inDatabaseZero(client, FILL, twins);
      List<String> before = inDatabaseZero(client, LOOK, twins);
      for (Cell cell : cells) {
        found.get(place).responded(cell.endpoint, cell.kind, response(client, place, cell.asked));
      }
      assertThat(inDatabaseZero(client, LOOK, twins))
          .as("database 0 after %s", place)
          .isEqualTo(before);
    }
  }

  private static List<Cell> cells(Set<ConformanceCase.Kind> kinds) throws IOException {
    List<Cell> cells = new ArrayList<>();
    for (ConformanceCase.Endpoint endpoint : ConformanceCase.endpoints()) {
      for (ConformanceCase.Kind kind : kinds) {
        endpoint.ofKind(kind).ifPresent(one -> cells.add(new Cell(endpoint.name(), kind, one)));
      }
    }
    return cells;
  }

  /** The results of {@code calls} on the names of all {@code cells}; each must succeed. */
  private static List<String> inDatabaseZero(HustdbClient client, String calls, List<Cell> cells)
      throws IOException {
    List<String> results = new ArrayList<>();
    for (List<Cell> some : cells.stream().gather(Gatherers.windowFixed(100)).toList()) {
      String batch =
          some.stream()
              .map(cell -> calls.replace("{n}", Integer.toString(cell.asked.number())))
              .collect(Collectors.joining());
      results.addAll(Place.DATABASE_0.ask(client, "POST", "/batch", batch).text().lines().toList());
    }
    assertThat(results)
        .hasSize(cells.size() * (int) calls.lines().count())
        .allMatch(result -> result.startsWith("{\"status\":200"));
    return results;
  }

  private static String response(HustdbClient client, Place place, ConformanceCase one)
      throws IOException {
    for (ConformanceCase.Request seed : one.before()) {
      HttpReply reply = place.ask(client, seed.method(), seed.target(), seed.body());
      assertThat(reply.status()).as("%s in %s", seed, place).isEqualTo(200);
    }
    ConformanceCase.Request asked = one.request();
    return ConformanceCase.code(place.ask(client, asked.method(), asked.target(), asked.body()));
  }

  /** Waits until database 3 serves, and all families name only the node that is gone, if any. */
  private static void awaitNamed(HustdbClient client, Optional<String> address) {
    Await.until(
        "Sync and Fail name " + address,
        Duration.ofSeconds(60),
        () -> {
          HttpReply put = Place.DATABASE_3_BY_PATH.ask(client, "PUT", "/put?key=down", "x");
          HttpReply cached =
              Place.DATABASE_3_BY_PATH.ask(client, "PUT", "/cache/put?key=down", "x");
          return put.status() == 200
              && cached.status() == 200
              && put.header("Sync").equals(address)
              && cached.header("Fail").equals(address);
        });
  }
}
