package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.CliProcess;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.it.backup.ImportedLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mixed records of one Raftwood in strict mode, read through hustdb's own listings into another
 * one, killed in the middle and run again; and by file, interrupted as well.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ImportIT {
  private static final String TEST = "ImportIT";
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration LONG = Duration.ofMinutes(10);

  @TempDir Path directory;

  @Test
  void anImportThatWasKilledGoesOnAndAllIsEqual() throws Exception {
    long seed = TestSettings.seed(TEST);
    int records = TestSettings.number("import-records", 12_000);
    Path lines = directory.resolve("lines.jsonl");
    new ImportedLines(seed, 0).write(lines, records, 0);
    Files.write(
        lines,
        Files.readAllLines(lines).stream()
            .map(line -> line.replaceAll(",\"expires\":[0-9]+", ""))
            .toList());
    try (EmbeddedCluster source = cluster("source", 2, true);
        EmbeddedCluster target = cluster("target", 1, false)) {
      new CommandsHere(source).run("import " + lines).ok();
      Path state = directory.resolve("state");
      String[] arguments = {
        "import", "--from-hustdb", CliProcess.endpoints(source), "--state", state.toString()
      };
      CliProcess killed = CliProcess.start(target, directory, arguments);
      Await.until(
          "a part is in",
          LONG,
          () -> keys(target) > records / 10 || !killed.running(),
          () -> "keys of the target");
      assertThat(killed.running()).as("still importing").isTrue();
      killed.kill();
      assertThat(state).exists();
      TestSettings.say(TEST, "killed at " + Files.readString(state).strip());
      CliProcess.Ending rest = CliProcess.run(target, directory, arguments);
      TestSettings.say(TEST, String.format("%.1f s: %s", rest.seconds(), rest.ok().strip()));
      assertThat(state).doesNotExist();
      assertThat(export(target, "target")).isEqualTo(export(source, "source"));
    }
  }

  private EmbeddedCluster cluster(String name, int groups, boolean strict) throws IOException {
    ClusterSpec three = ClusterSpec.threeNodes();
    ClusterSpec one = new ClusterSpec(1, groups, three.settings(), three.environments(), false);
    ClusterSpec spec = strict ? one.with("hustdb.strict", "true") : one;
    return EmbeddedCluster.start(spec, Files.createDirectory(directory.resolve(name)));
  }

  /** The number of keys on the cluster's node. */
  private static long keys(EmbeddedCluster cluster) throws IOException {
    try (HustdbClient client = cluster.client(0, TIMEOUT)) {
      String stat = client.request("GET", "/stat?peer=0", new byte[0]).text();
      return Long.parseLong(stat.replaceFirst(".*?\"count\":([0-9]+).*", "$1"));
    }
  }

  /** All lines but for the revisions, which are each cluster's own. */
  private List<String> export(EmbeddedCluster cluster, String name) throws Exception {
    Path file = directory.resolve(name + "-export.jsonl");
    new CommandsHere(cluster).run("export " + file).ok();
    return Files.readAllLines(file).stream()
        .map(line -> line.replaceFirst(",\"revision\":[0-9]+", ""))
        .toList();
  }
}
