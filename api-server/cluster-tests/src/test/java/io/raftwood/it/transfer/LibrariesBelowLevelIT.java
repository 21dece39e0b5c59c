package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.TestFaultSwitch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster whose feature level has no functions. */
@Tag("release")
class LibrariesBelowLevelIT {
  private static final String TEXT = "#!lua name=l\nredis.register_function('f', function() end)";

  @Test
  void clientsAreToldTheLevelAndAnImportWarns(@TempDir Path directory) {
    TestFaultSwitch.with(
        TestFault.FOUNDED_AT_FIRST_LEVEL,
        () -> {
          int port = FreePorts.take(1).get(0);
          ClusterSpec spec = ClusterSpec.calm().withNodes(1).with("redis.port", "" + port);
          try (EmbeddedCluster cluster = EmbeddedCluster.start(spec, directory)) {
            assertThat(RespClient.askOnce(port, "FUNCTION", "LOAD", TEXT)).contains("level 9");
            assertThat(RespClient.askOnce(port, "FCALL", "f", "0")).contains("level 9");

            String lines =
                ItemLines.ofLibrary(Bytes.utf8(TEXT))
                    + "\n{\"kind\":\"key\",\"key\":\"k\",\"value\":\"v\"}";
            CommandsHere.Ending ending = new CommandsHere(cluster).run("import -", lines);
            assertThat(ending.ok()).contains("1 written");
            assertThat(ending.err())
                .contains("functions are not imported: FCALL needs feature level 9");
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
