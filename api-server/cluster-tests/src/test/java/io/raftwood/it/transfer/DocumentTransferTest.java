package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON documents, their switch and Bloom filters, on one node with two groups and in its files. */
@Tag("cluster")
@Tag("long")
class DocumentTransferTest {
  private static final String DOCUMENT = "{\"é\":[9007199254740993,1.50]}";
  private static final String SCRIPT = "return redis.pcall('json.get', KEYS[1])";

  private static EmbeddedCluster cluster;
  private static CommandsHere commands;
  private static int port;

  @TempDir Path directory;

  @BeforeAll
  static void start(@TempDir Path home) throws IOException {
    port = FreePorts.take(1).get(0);
    ClusterSpec spec =
        ClusterSpec.calm().withNodes(1).withDataGroups(2).with("redis.port", "" + port);
    cluster = EmbeddedCluster.start(spec, home);
    commands = new CommandsHere(cluster);
    assertThat(commands.run("admin json").ok()).contains("JSON is on");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void fill() throws IOException {
    commands.run("admin json on").ok();
    clear();
    ask("JSON.SET", "a", "$", DOCUMENT.replace("é", "\\u00e9"));
    ask("JSON.SET", "zz", "$", "[2]");
    ask("BF.RESERVE", "f", "0.01", "1000000");
    ask("BF.MADD", "f", "one", "two");
  }

  private static void clear() throws IOException {
    ask("DEL", "a", "zz", "f");
  }

  private static String ask(String... call) throws IOException {
    return RespClient.askOnce(port, call).strip();
  }

  private static List<String> dumps() throws IOException {
    return List.of(ask("DUMP", "a"), ask("DUMP", "zz"), ask("DUMP", "f"));
  }

  private String importing(Path file) {
    return commands.run("import " + file + " --state " + directory.resolve("state")).ok();
  }

  @Test
  void aReadOfSeveralKeysSpansTheGroups() throws IOException {
    assertThat(ask("JSON.MGET", "zz", "a", "f", "zz", "$[0]").lines())
        .containsExactly("*4", "$3", "[2]", "$2", "[]", "$-1", "$3", "[2]");
  }

  @Test
  void whileItIsOffNobodyKnowsTheCommands() throws IOException {
    assertThat(ask("EVAL", SCRIPT, "1", "zz")).endsWith("[2]");
    commands.run("admin json off").ok();

    assertThat(ask("JSON.GET")).startsWith("-ERR unknown command");
    assertThat(ask("EVAL_RO", SCRIPT, "1", "zz")).contains("Unknown Redis command");
    assertThat(ask("COMMAND", "INFO", "json.set")).doesNotContain("json.set");
    try (RespClient client = new RespClient(port)) {
      assertThat(client.send("SELECT 1\r\nMULTI\r\nJSON.GET zz\r\nEXEC\r\nQUIT\r\n").rest())
          .contains("-ERR unknown command", "-EXECABORT");
    }
    assertThat(ask("TYPE", "zz")).isEqualTo("+ReJSON-RL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup save", "export"})
  void anImportBringsBothTypes(String command) throws IOException {
    List<String> before = dumps();
    Path file = directory.resolve("file");
    commands.run(command + " " + file).ok();
    clear();

    importing(file);
    assertThat(dumps()).isEqualTo(before);
    assertThat(commands.run("kv redis get a").ok()).contains("9007199254740993,1.50");
    assertThat(commands.run("kv redis get f").ok()).containsPattern("Capacity\\s+1000000");
  }

  @Test
  void anRdbFileHasDocumentsOnlyOnRequest() throws IOException {
    String before = ask("DUMP", "a");
    assertThat(commands.run("export --format rdb " + directory.resolve("plain")).err())
        .contains("0 keys", "2 JSON documents (a, zz) without --rdb-json", "1 Bloom filter (f)");
    ask("DEL", "f");
    commands.run("export --format rdb --rdb-json " + directory.resolve("file")).ok();
    clear();

    assertThat(importing(directory.resolve("file"))).contains("2 keys written");
    assertThat(ask("DUMP", "a")).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"off, on", "on, off"})
  void aRestoreSetsTheSwitchAsTheBackupHasIt(String saved, String other) throws IOException {
    commands.run("admin json " + saved).ok();
    commands.run("backup save " + directory.resolve("backup")).ok();
    ClusterSpec spec = ClusterSpec.calm().withNodes(1);
    try (EmbeddedCluster target = EmbeddedCluster.start(spec, directory.resolve("target"))) {
      CommandsHere there = new CommandsHere(target);
      there.run("admin json " + other).ok();

      there.run("backup restore " + directory.resolve("backup")).ok();
      assertThat(there.run("admin json").ok()).contains("JSON is " + saved);
      assertThat(there.run("kv redis keys --type json").ok()).contains("zz");
    }
  }
}
