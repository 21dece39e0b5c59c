package io.raftwood.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.server.http.RunningEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code raftwood import} and {@code export} against the HTTP edge, whose imported records are in
 * another store than those of {@code kv}.
 */
class TransferCommandsTest {
  @TempDir Path directory;
  private RunningEndpoint node;
  private Path file;

  @BeforeEach
  void start() throws IOException {
    node = RunningEndpoint.start();
    node.isListed();
    file = directory.resolve("all.jsonl");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private CliRun run(String... command) {
    return CliRun.of(
        Stream.concat(Stream.of(command), Stream.of("-e", node.address())).toArray(String[]::new));
  }

  private CliRun imported(String text) throws IOException {
    Files.writeString(file, text);
    return run("import", file.toString());
  }

  private static String keys(String prefix, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> "{\"kind\":\"key\",\"key\":\"" + prefix + i + "\",\"value\":\"v\"}\n")
        .collect(Collectors.joining());
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.toList();
    }
  }

  @Test
  void whatIsBeforeAMalformedLineIsInAsIsSaid() throws IOException {
    CliRun run = imported(keys("k", 10) + "\noops\n");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err())
        .contains(
            "line 12 is not a valid export line: not a JSON object; the lines before it"
                + " were imported; fix the line and run the import again");
    assertThat(imported("\ufeff" + keys("k", 11).replace("\n", "\r\n") + "\r\n").out())
        .contains("imported: 1 written, 10 kept as they were");
    Files.write(
        file, "{\"kind\":\"key\",\"key\":\"\u00f6\"}".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(run("import", file.toString()).err())
        .contains("all.jsonl: line 1 is not UTF-8", "nothing was imported");
  }

  @Test
  void optionsThatWouldHaveNoEffectAreRefused() throws IOException {
    Files.writeString(file, keys("k", 1));
    assertThat(run("import", file.toString(), "--verify").err()).contains("--verify is for");
    assertThat(run("export", "-", "--rdb-dialect", "redis").err()).contains("for --format rdb");
    assertThat(run("import", "--from-hustdb", node.address(), "--match", "a*").err())
        .contains("--match is for");
    assertThat(run("import", "--from-hustdb", node.address(), "--all-databases").err())
        .contains("is for an import from redis://");
    assertThat(run("import", "redis://" + node.address() + "/1", "--all-databases").err())
        .contains("keeps the numbers");
    assertThat(
            run("import", "redis://" + node.address(), "--all-databases", "--to-database", "1")
                .err())
        .contains("keeps the numbers");
    assertThat(run("import", "redis://" + node.address(), "--to-database", "16").err())
        .contains("must be 0 to 15");
    assertThat(run("import", "redis://" + node.address(), "--from-ca", "ca.crt").err())
        .contains("are for an import from rediss://");
  }

  @Test
  void aSelectionMustBeClear() throws IOException {
    String lines = Files.writeString(file, keys("k", 12)).toString();
    assertThat(run("import", lines, "--to-database", "3").err()).contains("needs --from-database");
    assertThat(run("import", lines, "--from-database", "16").err()).contains("must be 0 to 15");
    assertThat(run("import", lines, "--database", "-1").err()).contains("must be 0 to 15");
    assertThat(run("export", "-", "--database", "16").err()).contains("must be 0 to 15");
    for (String other : List.of("--from-database=3", "--all-databases")) {
      assertThat(run("import", lines, "--database=3", other).err()).contains("give only one of");
    }
    CliRun absent = run("import", lines, "--database", "3");
    assertThat(absent.exitCode()).isOne();
    assertThat(absent.err()).contains("has no data in database 3");
    assertThat(run("import", lines, "--database", "3", "--tree", "t").err())
        .contains("has no tree t in database 3");
    assertThat(run("import", lines, "--keep-existing", "--overwrite").err())
        .contains("give either");

    assertThat(run("import", lines, "--match", "k1?").out()).contains("imported: 3 written");
    Files.writeString(file, "REDIS0010");
    for (String source : List.of(lines, "redis://" + node.address())) {
      for (String option : List.of("--dry-run", "--database=3")) {
        assertThat(run("import", source, option).err()).contains("are for a backup or an export");
      }
    }
  }

  @Test
  void anImportGoesOnBehindWhatIsIn() throws IOException {
    Path position = directory.resolve("all.jsonl.imported");
    assertThat(imported(keys("k", 2100) + "oops\n").exitCode()).isEqualTo(1);
    assertThat(position).exists();
    String kept = Files.readString(position);

    CliRun emptied = imported(keys("k", 2101));
    assertThat(emptied.exitCode()).isEqualTo(1);
    assertThat(emptied.err())
        .contains(
            "says that lines 1 to 2000 are imported, but", "not-found", "nothing was imported");

    node.setInRedis("k2000");
    CliRun rest = imported(keys("k", 2101));
    assertThat(rest.err()).contains("lines 1 to 2000 are already imported");
    assertThat(rest.out()).contains("imported: 1 written, 100 kept as they were");
    assertThat(position).doesNotExist();

    // Another file, another cluster, other options, and a position that says nothing of these.
    for (String[] other :
        new String[][] {
          {kept, keys("other", 2101)},
          {kept.replace("cccc", "cccd"), keys("k", 2101)},
          {kept.replace("\"overwrite\":\"keep\"", "\"overwrite\":\"replace\""), keys("k", 2101)},
          {"{\"bytes\":90,\"lines\":2}", keys("k", 2101)}
        }) {
      Files.writeString(position, other[0]);
      CliRun anew = imported(other[1]);
      assertThat(anew.exitCode()).as(anew.err()).isZero();
      assertThat(anew.err()).contains("importing from the beginning");
      assertThat(anew.out()).containsPattern("imported: (0|2101) written, (0|2101) kept");
    }
  }

  /** Nobody could say whether they are still there. */
  @Test
  void anImportOfExpiringKeysOnlyBeginsAnew() throws IOException {
    String lines = keys("k", 2001).replace("}", ",\"expires\":4000000000000}");
    assertThat(imported(lines + "oops\n").exitCode()).isEqualTo(1);
    CliRun again = imported(lines);
    assertThat(again.err()).contains("importing from the beginning");
    assertThat(again.exitCode()).isZero();
  }

  @Test
  void standardInputGoesOnToo() throws IOException {
    Path position = directory.resolve("position");
    String[] command = {"import", "-", "--state", position.toString(), "-e", node.address()};
    byte[] begun = (keys("k", 2000) + "oops").getBytes(StandardCharsets.UTF_8);
    assertThat(CliRun.withInput(begun, command).exitCode()).isEqualTo(1);
    node.setInRedis("k2000");
    byte[] other = keys("other", 2001).getBytes(StandardCharsets.UTF_8);
    assertThat(CliRun.withInput(other, command).err())
        .contains("standard input cannot be read a second time; nothing was imported");
    byte[] whole = keys("k", 2001).getBytes(StandardCharsets.UTF_8);
    assertThat(CliRun.withInput(whole, command).out()).contains("imported: 1 written, 0 kept");
  }

  @Test
  void anExportAppearsWhenItIsWhole() throws IOException {
    String address = node.address();
    node.close();
    assertThat(run("export", file.toString(), "--timeout", "1").exitCode()).isEqualTo(3);
    assertThat(files()).isEmpty();
    node = RunningEndpoint.start();
    assertThat(node.address()).isNotEqualTo(address);
    // The cluster answers, but its group is on nodes that do not.
    node.listClosedPorts();
    assertThat(run("export", file.toString(), "--timeout", "1").exitCode()).isEqualTo(3);
    assertThat(files()).isEmpty();
    node.isListed();
    assertThat(imported(keys("k", 3)).exitCode()).isZero();
    assertThat(run("export", file.toString()).err())
        .contains("already exists: choose another name");
    Files.delete(file);
    assertThat(run("export", file.toString()).exitCode()).isZero();
    assertThat(Files.readAllLines(file))
        .hasSize(5)
        .startsWith(ItemLines.BEGIN)
        .endsWith(ItemLines.END);
    assertThat(run("export", "-").out()).isEqualTo(Files.readString(file));
    assertThat(files()).containsExactly(file);
    // What an interrupted export has left is of another moment.
    String whole = Files.readString(file);
    Files.delete(file);
    Files.writeString(directory.resolve("all.jsonl.partial"), keys("earlier", 100));
    assertThat(run("export", file.toString()).exitCode()).isZero();
    assertThat(file).hasContent(whole);
    assertThat(files()).containsExactly(file);
  }

  @Test
  void aPipeThatIsCutShortFailsAlsoWhenItResumes() {
    String[] command = {"import", "-", "--state", directory + "/position", "-e", node.address()};
    byte[] cut = Bytes.utf8(ItemLines.BEGIN + "\n" + keys("k", 2100)).toArray();
    assertThat(CliRun.withInput(cut, command).err()).contains("cut short after line 2101");
    node.setInRedis("k1999");
    CliRun again = CliRun.withInput(cut, command);
    assertThat(again.exitCode()).isOne();
    assertThat(again.err()).contains("resuming", "cut short after line 2101");
  }

  @Test
  void anObjectWhoseLinesAreApartIsRefused() throws IOException {
    String line = "{\"kind\":\"element\",\"type\":\"set\",\"key\":\"%s\",\"element\":%s}\n";
    CliRun refused =
        imported(line.formatted("a", 1) + line.formatted("b", 1) + line.formatted("a", 2));
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.err())
        .contains("line 3 belongs to database 0, key a", "nothing was imported");
  }

  @Test
  void aResumedImportAnswersForWhatItsEarlierRunsLacked() throws IOException {
    String[] command = {"import", file.toString(), "--all-databases", "--table=absent", "--tree=t"};
    String head =
        "{\"kind\":\"property\",\"tree\":\"t\",\"node\":\"1.2\",\"name\":\"p\",\"value\":1}\n";
    Files.writeString(file, head + keys("k", 2100) + "oops\n");
    assertThat(run(command).exitCode()).isOne();
    node.setInRedis("k1999");
    Files.writeString(file, head + keys("k", 2100));
    CliRun rest = run(command);
    assertThat(rest.exitCode()).isOne();
    assertThat(rest.err())
        .contains("resuming", "has no table absent", "tree t, property p")
        .doesNotContain("has no tree");
  }
}
