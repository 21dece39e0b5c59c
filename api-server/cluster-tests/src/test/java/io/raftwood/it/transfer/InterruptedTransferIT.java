package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.CliProcess;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.it.backup.ImportedLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A restore and each import lose one request while later ones are stored. Then the command and the
 * leader are killed, and the command runs again.
 */
@Tag("release")
class InterruptedTransferIT {
  /** The number of the request that is lost. There is a checkpoint by then. */
  private static final int LOST = 5;

  /** Its slot is one of the last. The requests of one key wait for each other, and leave no gap. */
  private static final String LIST = "queue91";

  @TempDir Path directory;

  @Test
  void theSecondRunCompletesTheData() throws Exception {
    List<String> all;
    try (Cluster source = EmbeddedCluster.start(ClusterSpec.calm().withNodes(1), home("source"))) {
      CommandsHere commands = new CommandsHere(source);
      commands.run("import " + lines()).ok();
      commands.run("backup save " + file("backup")).ok();
      commands.run("export " + file("export")).ok();
      assertThat(commands.run("export --format rdb " + file("rdb")).err())
          .contains("the file has everything else");
      all = content(source, 0);
    }
    List<String> keys =
        all.stream()
            .filter(line -> line.matches("\\{\"kind\":\"(export|key|element)\".*"))
            .toList();
    try (ProcessCluster target = ProcessCluster.start(ClusterSpec.calm(), home("target"))) {
      interrupted(target, "backup restore " + file("backup"));
      assertThat(content(target, 0)).isEqualTo(all);
      assertThat(importing(target, "backup", "--database 0 --to-database 1")).contains("resuming");
      assertThat(content(target, 1)).isEqualTo(all);
      assertThat(importing(target, "export", "--database 0 --to-database 2")).contains("resuming");
      assertThat(content(target, 2)).isEqualTo(all);
      assertThat(importing(target, "rdb", "--from-database 0 --to-database 3"))
          .contains("resuming");
      assertThat(content(target, 3)).isEqualTo(keys);
      target.awaitEqualReplicas();
    }
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  private Path home(String name) throws IOException {
    return Files.createDirectory(file(name));
  }

  /** Records of all kinds, a tree, small hashes, and a list that takes several requests. */
  private Path lines() throws IOException {
    long expires = System.currentTimeMillis() + Duration.ofDays(2).toMillis();
    new ImportedLines(TestSettings.seed("InterruptedTransferIT"), expires)
        .write(file("lines"), 24_000, 5000);
    String element = "{\"kind\":\"element\",\"type\":\"%s\",\"key\":\"%s\",%s,\"value\":\"%s\"}";
    Stream<String> hashes =
        IntStream.range(0, 15_000)
            .mapToObj(i -> element.formatted("hash", "h" + i / 7, "\"element\":\"f" + i + "\"", i));
    Stream<String> list =
        IntStream.range(0, 12_000)
            .mapToObj(i -> element.formatted("list", LIST, "\"index\":" + i, i));
    return Files.write(
        file("lines"), Stream.concat(hashes, list).toList(), StandardOpenOption.APPEND);
  }

  private String importing(ProcessCluster target, String name, String options) throws Exception {
    return interrupted(
        target, "import %s %s --state %s".formatted(file(name), options, file(name + ".state")));
  }

  /** Returns the warnings of the second run. */
  private String interrupted(ProcessCluster target, String command) throws Exception {
    int leader = target.awaitLeader("data-0");
    AtomicInteger requests = new AtomicInteger();
    try (GapProxy proxy =
        new GapProxy(target.node(leader).httpPort(), _ -> requests.incrementAndGet() == LOST)) {
      CliProcess first =
          CliProcess.start(target, directory, (command + " -e " + proxy.address()).split(" "));
      try {
        proxy.awaitGap(LOST);
      } finally {
        first.kill();
      }
      target.kill(leader);
    }
    CommandsHere.Ending second = new CommandsHere(target).run(command);
    second.ok();
    target.start(leader);
    return second.err();
  }

  /** The sorted lines of a database's export, without what an import assigns anew. */
  private static List<String> content(Cluster cluster, int database) {
    return new CommandsHere(cluster)
        .run("export - --database " + database)
        .ok()
        .lines()
        .filter(line -> !line.startsWith("{\"kind\":\"tree\""))
        .map(line -> line.replaceAll(",\"(db|revision|version)\":[0-9]+", ""))
        .sorted()
        .toList();
  }
}
