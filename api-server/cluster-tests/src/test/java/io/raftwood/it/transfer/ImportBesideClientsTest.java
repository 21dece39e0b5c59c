package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.CommandsHere.Ending;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.Splits;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients change the keys of an import between its requests, and each request is sent twice. */
@Tag("cluster")
@Tag("long")
class ImportBesideClientsTest {
  private static final String TEST = "ImportBesideClientsTest";
  private static final int LARGE = TestSettings.number("import-elements", 3500);
  private static final int SMALL = 30;
  private static final String EXPIRY = "4000000000000";

  @TempDir static Path data;
  private static Cluster cluster;
  private static RespClient redis;

  @TempDir Path directory;
  private final List<String> keys =
      KeyUsers.TYPES.stream().flatMap(type -> Stream.of(type + "-large", type + "-small")).toList();
  private final KeyUsers users = new KeyUsers(redis, TestSettings.seed(TEST), keys);

  @BeforeAll
  static void start() throws IOException {
    int port = FreePorts.take(1).get(0);
    ClusterSpec spec = ClusterSpec.calm().withNodes(1).withDataGroups(2);
    cluster = EmbeddedCluster.start(spec.with("redis.port", String.valueOf(port)), data);
    new Splits(cluster).spread(1);
    redis = new RespClient(port);
    redis.ask("SELECT", "1");
  }

  @AfterAll
  static void stop() throws IOException {
    redis.close();
    cluster.close();
  }

  @BeforeEach
  void flush() throws IOException {
    users.ask("FLUSHDB");
  }

  private static int size(String key) {
    return key.endsWith("large") ? LARGE : SMALL;
  }

  private Path saved(String command) {
    Path file = directory.resolve(command.replace(" ", ""));
    new CommandsHere(cluster).run(command + " " + file).ok();
    return file;
  }

  private Ending importing(Path file, String options, RepeatingProxy.Step step) throws IOException {
    return importing(file, options, proxy(step));
  }

  private static RepeatingProxy proxy(RepeatingProxy.Step step) throws IOException {
    return new RepeatingProxy(cluster.node(0).httpPort(), step);
  }

  private Ending importing(Path file, String options, RepeatingProxy proxy) {
    try (proxy) {
      return new CommandsHere(
              Map.of("RAFTWOOD_ENDPOINTS", proxy.address(), "RAFTWOOD_TIMEOUT", "60"))
          .run("import " + file + " --state " + directory.resolve("state") + " " + options);
    }
  }

  /** Runs {@code calls} after the first request. */
  private RepeatingProxy.Step once(String... calls) {
    AtomicInteger steps = new AtomicInteger();
    return () -> {
      if (steps.incrementAndGet() == 1) {
        for (String call : calls) {
          users.ask(call);
        }
      }
    };
  }

  @ParameterizedTest
  @CsvSource({
    "backup save, ''",
    "backup save, --overwrite",
    "export, ''",
    "export, --overwrite",
    "export --format rdb, ''",
    "export --format rdb, --overwrite"
  })
  void eachElementIsStoredOrWasPoppedExactlyOnce(String source, String options) throws IOException {
    for (String key : keys) {
      users.fill(key, size(key));
      users.ask("PEXPIREAT " + key + " " + EXPIRY);
    }
    Path file = saved(source);
    users.ask("FLUSHDB");

    assertThat(importing(file, options, users::act).ok()).contains(" 0 kept");

    for (String key : keys) {
      List<String> arrived = users.arrived(key);
      assertThat(arrived.size()).as(key).isEqualTo(size(key));
      assertThat(arrived)
          .as(key)
          .isEqualTo(KeyUsers.elements(size(key)).stream().sorted().toList());
      if (!users.left(key).isEmpty()) {
        assertThat(users.ask("PEXPIRETIME " + key)).as(key).containsExactly(":" + EXPIRY);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup save", "export", "export --format rdb"})
  void aKeyThatChangesItsTypeIsNamed(String source) throws IOException {
    users.fill("list-large", LARGE);
    Path file = saved(source);
    users.ask("FLUSHDB");
    Ending ending = importing(file, "--all-databases", once("SET list-large text"));
    assertThat(ending.exitCode()).isEqualTo(1);
    assertThat(ending.err()).containsOnlyOnce("list-large");
    assertThat(users.ask("GET list-large")).containsExactly("text");
  }

  @Test
  void smallKeysOfAnotherTypeAreKept() throws IOException {
    users.ask("SET text v");
    users.ask("SET other v");
    users.fill("list-small", SMALL);
    Path file = saved("export");
    users.ask("FLUSHDB");
    users.ask("SET list-small text");
    users.ask("SADD text member");
    assertThat(importing(file, "--all-databases", () -> {}).ok()).contains(" 1 written, 2 kept");
    assertThat(users.ask("GET list-small")).containsExactly("text");
  }

  @Test
  void requestsOverlapButTwoLinesForOneNameKeepTheirOrder() throws IOException {
    String line = "{\"kind\":\"key\",\"db\":1,\"key\":\"%s\",\"value\":\"%s\"}";
    List<String> lines = new ArrayList<>();
    // A request has 2000 lines, so the first and the third have the name.
    IntStream.range(0, 8000).forEach(i -> lines.add(line.formatted(i, "v")));
    lines.set(0, line.formatted("twice", "earlier"));
    lines.set(4000, line.formatted("twice", "later"));
    Path file = Files.write(directory.resolve("lines"), lines);
    try (GapProxy proxy =
        new GapProxy(cluster.node(0).httpPort(), body -> body.contains("earlier"))) {
      CompletableFuture<Ending> ending =
          CompletableFuture.supplyAsync(
              () ->
                  new CommandsHere(cluster)
                      .run("import " + file + " --overwrite -e " + proxy.address()),
              Thread::startVirtualThread);
      proxy.awaitGap(2);
      assertThat(users.ask("EXISTS 2000 4001 6000")).containsExactly(":2");
      assertThat(directory.resolve("lines.imported")).doesNotExist();
      proxy.release();
      assertThat(ending.join().ok()).contains("8000 written");
    }
    assertThat(users.ask("GET twice")).containsExactly("later");
  }

  @Test
  void aDeferredPieceIsSentAgain() throws IOException {
    users.fill("stream-large", LARGE);
    Path file = saved("backup save");
    users.ask("FLUSHDB");
    importing(
            file,
            "--all-databases",
            proxy(() -> {}).deferring(time -> time == 2 || time == 3, 1, "stream-large"))
        .ok();
    assertThat(users.left("stream-large")).isEqualTo(KeyUsers.elements(LARGE));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1500})
  void anExportAddsNothingToAListThatWasOnceImported(int length) throws IOException {
    users.fill("list-large", length);
    Path backup = saved("backup save");
    users.ask("FLUSHDB");
    importing(backup, "--all-databases", () -> {}).ok();
    users.ask("RPUSH list-large old-a old-b");
    assertThat(importing(saved("export"), "--all-databases", () -> {}).ok())
        .contains(" 0 written, 1 kept");
    assertThat(users.left("list-large")).hasSize(length + 2);
  }

  @Test
  void anExportReplacesAListWholeWhileClientsPush() throws IOException {
    users.fill("list-large", LARGE);
    Path file = saved("export");
    users.ask("RPUSH list-large old-tail");
    importing(file, "--overwrite", once("LPUSH list-large a b c")).ok();
    assertThat(users.left("list-large")).isEqualTo(KeyUsers.elements(LARGE));
    assertThat(users.ask("LRANGE list-large 0 2")).containsExactly("c", "b", "a");
  }

  @Test
  void aListOfAnExportThatWasInterruptedIsImportedAgain() throws IOException {
    users.fill("list-large", LARGE);
    Path file = saved("export");
    users.ask("FLUSHDB");
    List<String> lines = Files.readAllLines(file);
    List<String> broken = new ArrayList<>(lines);
    broken.add(LARGE - 500, "oops");
    Files.write(file, broken);
    assertThat(importing(file, "--all-databases", () -> {}).exitCode()).isEqualTo(1);
    assertThat(users.left("list-large")).isNotEmpty();
    importing(Files.write(file, lines), "--all-databases", () -> {}).ok();
    assertThat(users.left("list-large")).isEqualTo(KeyUsers.elements(LARGE));
  }

  @Test
  void importsAtOnceLeaveEachOthersKeysAndCheckpointsAlone() throws IOException {
    users.fill("list-large", LARGE);
    users.fill("set-large", LARGE);
    Path file = saved("backup save");
    users.ask("FLUSHDB");
    AtomicInteger steps = new AtomicInteger();
    importing(
            file,
            "--match list*",
            () -> {
              if (steps.incrementAndGet() == 1) {
                assertThat(importing(file, "--match l*", () -> {}).err())
                    .contains("another import is writing database 1, key list-large");
                importing(file, "--match set*", () -> {}).ok();
                assertThat(directory.resolve("state.key")).content().contains("list-large");
              }
            })
        .ok();
    assertThat(users.left("list-large")).isEqualTo(KeyUsers.elements(LARGE));
    assertThat(users.left("set-large")).hasSize(LARGE);
    assertThat(directory.toFile().list()).containsExactly("backupsave");
  }
}
