package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.Splits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore whose client is gone, with its file. */
@Tag("cluster")
@Tag("long")
class AbandonedRestoreTest {
  private static final String ID = "id=" + "ab".repeat(16);

  @Test
  void anAbortKeepsWhatWasRestoredAndLetsTheGroupsSplit(@TempDir Path directory) throws Exception {
    ClusterSpec spec = ClusterSpec.calm().withNodes(1).withDataGroups(2);
    try (Cluster cluster = EmbeddedCluster.start(spec, directory);
        HustdbClient client = cluster.client(0, Cluster.CHECK_TIMEOUT)) {
      CommandsHere commands = new CommandsHere(cluster);
      Bytes item = new RecordItem(RecordId.key(Bytes.of('k')), 1, 1, 0, Bytes.of('v')).encode();
      byte[] page = ArchivePage.encodeItems(List.of(item)).toArray();
      String begin = "/admin/restore/begin?revision=1&clock=1&" + ID;
      String put = "/admin/restore/put?family=1&" + ID;
      assertThat(client.request("POST", begin, new byte[0]).status()).isEqualTo(200);
      assertThat(client.request("POST", put, page).status()).isEqualTo(200);
      assertThat(commands.run("admin grow --groups 3").err()).contains("backup abort-restore");

      assertThat(commands.run("backup abort-restore").ok()).contains("aborted");

      assertThat(commands.run("backup abort-restore").ok()).contains("no restore");
      assertThat(client.request("POST", put, page).header("Error")).contains("no-such-restore");
      new Splits(cluster).at(256);
      assertThat(commands.run("kv get k").ok()).startsWith("v");
    }
  }
}
