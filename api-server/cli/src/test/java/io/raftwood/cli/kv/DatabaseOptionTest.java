package io.raftwood.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockLevel;
import io.raftwood.cli.MockNode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.tree.TreeCli;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code --db} of {@code kv} and {@code tree}. */
class DatabaseOptionTest {
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private HttpServer node;
  private volatile String error = "unknown-path";

  @TempDir private Path directory;

  @BeforeEach
  void start() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    MockNode.serve(
        node,
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          seen.add(exchange.getRequestURI().toString());
          exchange.getResponseHeaders().set("Error", error);
          exchange.sendResponseHeaders(404, -1);
          exchange.close();
        });
    MockLevel.serve(node);
    node.start();
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kv get k",
        "kv get2 k",
        "kv put k v",
        "kv exist k",
        "kv del k",
        "kv del --prefix k --yes",
        "kv keys",
        "kv stat",
        "kv hash list h",
        "kv set has s m",
        "kv zset range z --rank 0:1",
        "kv cache get k",
        "kv cache hash incr h f",
        "kv batch -",
        "kv txn -",
        "kv watch",
        "tree list",
        "tree get t k",
        "tree show t",
        "tree load t --plain -"
      })
  void anOlderClusterRefusesAndNothingCountsAsMissing(String command) {
    CliRun older = run(command + " --db 3");
    error = "level-too-low:needs 10";
    CliRun low = run(command + " --db 3");

    assertThat(seen).isNotEmpty().allMatch(uri -> uri.startsWith("/db/3/"));
    assertThat(older.exitCode()).isEqualTo(1);
    assertThat(older.err()).contains("database 3", "runs an older version");
    assertThat(low.exitCode()).isEqualTo(1);
    assertThat(low.err()).contains("until the whole cluster is upgraded");
  }

  @Test
  void everyCommandHasTheOption() {
    StandardStreams streams = StandardStreams.ofProcess();
    assertThat(
            Stream.of(KvCli.with(streams), TreeCli.with(streams))
                .flatMap(group -> leaves(group.line(List.of()))))
        .hasSizeGreaterThan(50)
        .allMatch(command -> command.getCommandSpec().findOption("--db") != null);
  }

  private static Stream<CommandLine> leaves(CommandLine line) {
    return line.getSubcommands().isEmpty()
        ? Stream.of(line)
        : line.getSubcommands().values().stream().flatMap(DatabaseOptionTest::leaves);
  }

  @ParameterizedTest
  @CsvSource({
    "kv get2 k --db 0, /get2?key=k",
    "kv watch --kind object --db 3, /watch",
    "kv redis get k --db 3, /redis/describe?db=3"
  })
  void whatOlderNodesServeKeepsItsPath(String command, String uri) {
    run(command);

    assertThat(seen).containsExactly(uri);
  }

  @ParameterizedTest
  @CsvSource({
    "kv get k, not-found, raftwood kv keys",
    "kv put k v --ver 1, version-conflict, raftwood kv get k",
    "kv put k v, wrong-kind, raftwood kv redis del k",
    "kv hash get h f, wrong-kind, raftwood kv stat --tables",
    "kv cache get k, wrong-kind, raftwood kv cache hash get",
    "tree info t, no-such-tree, raftwood tree create",
    "tree cas t k v --absent, compare-failed, raftwood tree get t k"
  })
  void hintsKeepTheDatabase(String command, String refusal, String hint) {
    error = refusal;

    assertThat(run(command + " --db 3").err()).contains("'" + hint + " --db 3");
    assertThat(seen).allMatch(uri -> uri.startsWith("/db/3/") || uri.endsWith("?db=3"));
  }

  @Test
  void aLoginChoosesTooButNotAnotherDatabase() throws IOException {
    Path password = Files.writeString(directory.resolve("password"), "secret");
    String login = " --user shop+3 --password-file " + password;

    run("kv get2 k" + login);
    run("kv redis get k" + login);

    assertThat(run("kv get2 k --db 0" + login).exitCode()).isEqualTo(2);
    assertThat(run("kv get2 k --db 16").exitCode()).isEqualTo(2);
    assertThat(run("kv watch --db -1").exitCode()).isEqualTo(2);
    assertThat(seen).containsExactly("/db/3/get2?key=k", "/redis/describe?db=3");
  }

  @Test
  void theShellPassesItsDatabaseOnButNoVariableChoosesOne() {
    runWith("get2 a\nget2 b --db 4\n", "kv shell --db 3 --keep-going");
    CliRun.with(_ -> 0, Map.of("RAFTWOOD_DB", "5"), "kv", "get2", "c", "-e", address());

    assertThat(seen).containsExactly("/db/3/get2?key=a", "/db/4/get2?key=b", "/get2?key=c");
  }

  private CliRun run(String command) {
    return runWith("{}", command);
  }

  private CliRun runWith(String input, String command) {
    return CliRun.withInput(
        input.getBytes(StandardCharsets.UTF_8), (command + " -e " + address()).split(" "));
  }

  private String address() {
    return "127.0.0.1:" + node.getAddress().getPort();
  }
}
