package io.raftwood.tree.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryPlan;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InnerRowCacheTest {
  private static final TreeHandle TREE = new TreeHandle(1, 1);

  @Test
  void replicasShareOneBudgetButNoRows() {
    InnerRow row =
        InnerRow.of(1, List.of(new InnerRow.Child(Bytes.utf8("k".repeat(1_000_000)), 2)));
    List<InnerRowCache> replicas = Stream.generate(InnerRowCache::ofReplica).limit(100).toList();

    for (InnerRowCache replica : replicas) {
      assertThat(replica.find(TREE, 1)).isEmpty();
      replica.note(TREE, 1, row);
    }

    long kept = replicas.stream().filter(replica -> replica.find(TREE, 1).isPresent()).count();
    assertThat(kept * row.encode().length()).isBetween(1L, MemoryPlan.TREE_CACHE.bytes());
  }
}
