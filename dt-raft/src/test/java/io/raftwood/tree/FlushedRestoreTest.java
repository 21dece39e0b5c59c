package io.raftwood.tree;

import static io.raftwood.fixtures.TestOptions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.Archive;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.object.DatabaseFlush;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.SlotRule;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class FlushedRestoreTest {
  /** Clients are not kept out during a restore. */
  @Test
  void aTreeWhoseBeginningWasFlushedIsRefused() {
    InMemoryCluster source = new InMemoryCluster(SlotRule.HASH_TAGS, 1, List.of(0));
    new ReplicatedTreeStore(3, source)
        .execute(new TreeCommand.Create(TreeId.of("t"), Fanout.DEFAULT), INLINE)
        .join();
    TreeArchive archive = new TreeArchive();
    List<Bytes> items = source.backup(archive);
    ApplyContext target =
        new ApplyContext(new InMemoryTablet("data-0").newBatch(), 9, 1, FeatureLevel.NEWEST);

    items
        .subList(0, items.size() - 1)
        .forEach(item -> archive.put(target, RestoreRule.RESTORE, item));
    new DatabaseFlush(target, 0).removeTablesAndTrees(3);

    assertThat(archive.put(target, RestoreRule.RESTORE, items.getLast()))
        .isEqualTo(Archive.Landing.REFUSED);
  }
}
