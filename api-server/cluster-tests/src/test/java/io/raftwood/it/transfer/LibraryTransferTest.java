package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Libraries are data: every file has them, and every group of one node gets them back. */
@Tag("cluster")
@Tag("long")
class LibraryTransferTest {
  private static final String NOT_FOUND = "-ERR Function not found";

  private static EmbeddedCluster cluster;
  private static CommandsHere commands;
  private static int port;

  @TempDir Path directory;

  @BeforeAll
  static void start(@TempDir Path home) throws IOException {
    port = FreePorts.take(1).get(0);
    ClusterSpec spec =
        ClusterSpec.calm()
            .withNodes(1)
            .withDataGroups(2)
            .with("redis.port", "" + port)
            .with("history.retention", "1h");
    cluster = EmbeddedCluster.start(spec, home);
    commands = new CommandsHere(cluster);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void loadTwo() throws IOException {
    ask("FUNCTION", "FLUSH");
    load("a", "f", 1);
    load("b", "g", 2);
  }

  private static String ask(String... call) throws IOException {
    return RespClient.askOnce(port, call).strip();
  }

  private static String text(String library, String function, int result) {
    return "#!lua name=%s\nredis.register_function('%s', function() return %d end)"
        .formatted(library, function, result);
  }

  private static void load(String library, String function, int result) throws IOException {
    assertThat(ask("FUNCTION", "LOAD", "REPLACE", text(library, function, result)))
        .endsWith(library);
  }

  /** The reply, which is the same in the groups of the slots 97 and 832. */
  private static String call(String function) throws IOException {
    String reply = ask("FCALL", function, "1", "a");
    assertThat(ask("FCALL", function, "1", "zz")).isEqualTo(reply);
    return reply;
  }

  private CommandsHere.Ending importing(String what) {
    return commands.run("import " + what + " --state " + directory.resolve("state"));
  }

  private Path save(String command) throws IOException {
    Path file = Files.createTempDirectory(directory, "").resolve("file");
    if (!command.equals("SYNC")) {
      commands.run(command + " " + file).ok();
      return file;
    }
    try (RespClient client = new RespClient(port)) {
      String reply = client.send("SYNC\r\n").rest().stripLeading();
      Files.writeString(
          file, reply.substring(reply.indexOf('\n') + 1), StandardCharsets.ISO_8859_1);
    }
    return file;
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup save", "export", "export --format rdb", "SYNC"})
  void anImportOfEverythingBringsThemAndReplacesOnlyIfAsked(String command) throws IOException {
    Path file = save(command);
    ask("FUNCTION", "FLUSH");
    load("b", "g", 3);

    importing(file + " --match x* --overwrite").ok();
    importing(file + " --from-database 0 --overwrite");
    assertThat(call("f") + call("g")).isEqualTo(NOT_FOUND + ":3");
    assertThat(importing(file.toString()).ok()).contains("1 written, 1 kept");
    assertThat(call("f") + call("g")).isEqualTo(":1:3");

    // The library that comes first gets its function only once the other one is replaced.
    load("a", "other", 4);
    load("b", "f", 5);
    assertThat(importing(file + " --overwrite").ok()).contains("2 written");
    assertThat(call("f") + call("g") + call("other")).isEqualTo(":1:2" + NOT_FOUND);
  }

  @Test
  void aLibraryThatDoesNotLoadFailsTheImportAfterTheOthers() throws IOException {
    String lines =
        Stream.of("#!lua name=broken\nend", text("c", "f", 3), text("d", "h", 4))
            .map(text -> ItemLines.ofLibrary(Bytes.utf8(text)) + "\n")
            .collect(Collectors.joining());
    CommandsHere.Ending ending =
        importing("" + Files.writeString(directory.resolve("lines"), lines));

    assertThat(ending.exitCode()).isOne();
    assertThat(ending.out()).contains("1 written");
    assertThat(ending.err())
        .contains(
            "library broken is not imported: Error compiling function",
            "library c is not imported: another library has one of its functions");
    assertThat(call("f") + call("h")).isEqualTo(":1:4");
  }

  @Test
  void aDryRunAndAComparisonNameThem() throws IOException {
    Path backup = save("backup save");
    Path rdb = save("export --format rdb");
    importing(rdb + " --verify").ok();
    ask("FUNCTION", "DELETE", "a");

    assertThat(importing(backup + " --dry-run").ok())
        .contains("exists: library b", "1 new, 1 existing");
    CommandsHere.Ending compared = importing(rdb + " --verify");
    assertThat(compared.exitCode()).isOne();
    assertThat(compared.err()).contains("the library a").doesNotContain("the library b");
    assertThat(call("f")).isEqualTo(NOT_FOUND);
  }

  @Test
  void historyHasThemAndARestoreKeepsWhatClientsHaveLoaded() throws IOException {
    Await.until(
        "history",
        Cluster.READY_LIMIT,
        () -> commands.run("backup history -o json").out().split("\"now\"", -1).length == 3,
        cluster::logs);
    load("a", "f", 7);
    String manifest = Files.readString(save("backup save"), StandardCharsets.ISO_8859_1);
    Matcher index = Pattern.compile("\"index\":\\s*(\\d+),\\s*\"term\"").matcher(manifest);
    assertThat(index.find()).isTrue();
    ask("FUNCTION", "FLUSH");
    load("b", "g", 3);

    commands.run("backup restore " + save("backup save --at data-0=" + index.group(1))).ok();
    assertThat(call("f") + call("g")).isEqualTo(":7:3");
  }

  @Test
  void theySurviveARestart() throws IOException {
    cluster.stop(0);
    cluster.launch(0);
    cluster.awaitSettled();

    assertThat(call("f") + call("g")).isEqualTo(":1:2");
  }

  /** Earlier releases know only these two families, and no line of a library. */
  @Test
  void filesWithoutLibrariesHaveNoTraceOfThem() throws IOException {
    ask("FUNCTION", "FLUSH");

    assertThat(Files.readString(save("backup save"), StandardCharsets.ISO_8859_1))
        .containsPattern("\"family\":\\s*4")
        .doesNotContainPattern("\"family\":\\s*[^14\\s]|libraries");
    assertThat(Files.readAllLines(save("export"))).containsExactly(ItemLines.BEGIN, ItemLines.END);
  }
}
