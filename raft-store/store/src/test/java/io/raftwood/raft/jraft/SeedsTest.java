package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.PeerId;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletStore;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SeedsTest {
  private static final String CHILD = "data-1";
  private static final Seeds.Origin ORIGIN =
      new Seeds.Origin(
          "data-0",
          new KernelCommand.Split(
              CHILD, 512, SlotRule.WHOLE_NAME, 1, List.of(new PeerId("127.0.0.1", 1, 0))));

  @TempDir Path root;
  private Seeds seeds;
  private TabletStore tablets;

  @BeforeEach
  void takeASeedTwice() {
    seeds = new Seeds(root.resolve("seeds"));
    tablets = new RocksDbTabletStore(root.resolve("tablets"), RocksDbSettings.DEFAULT);
    try (Tablet parent = tablets.open(ORIGIN.parent())) {
      for (int index : new int[] {40, 41}) {
        StorageBatch batch = parent.newBatch();
        new Position(index, 7, 99, 1_000).write(batch);
        parent.commit(batch);
        seeds.take(ORIGIN, parent);
      }
    }
  }

  @AfterEach
  void close() {
    tablets.close();
  }

  @Test
  void theFirstSeedBecomesTabletAndSnapshotHoweverOftenItIsInstalled() {
    install();
    assertThat(install()).isEqualTo(ORIGIN);

    assertThat(directory(CHILD).lastSnapshotIndex()).isEqualTo(40);
    assertThat(directory(CHILD).exists()).as("before the replica has run").isFalse();
    assertThat(directory(CHILD).has(ReplicaDirectory.Mark.UNVERIFIED)).isFalse();
    try (Tablet child = tablets.open(CHILD)) {
      assertThat(Position.read(child)).isEqualTo(new Position(40, 1, 99, 1_000));
      assertThat(OwnershipRow.read(child).slots()).isEqualTo(new SlotRange(512, 1024));
    }
  }

  @ParameterizedTest
  @EnumSource(ReplicaDirectory.Mark.class)
  void theCloneOfADoubtfulReplicaIsAudited(ReplicaDirectory.Mark mark) throws IOException {
    Files.createDirectories(directory(ORIGIN.parent()).path());
    directory(ORIGIN.parent()).set(mark, true);

    install();

    assertThat(directory(CHILD).has(ReplicaDirectory.Mark.UNVERIFIED)).isTrue();
  }

  @Test
  void whatACrashHasLeftIsNoSeedAndIsDeleted() throws IOException {
    Files.createDirectories(seeds.root().resolve(".taking-data-2/tablet"));
    assertThat(seeds.groups()).containsExactly(CHILD);

    seeds.sweep();
    install();
    seeds.delete(CHILD, directory(CHILD));

    assertThat(seeds.root()).isEmptyDirectory();
  }

  private Seeds.Origin install() {
    return seeds.install(CHILD, tablets, List.of(), this::directory);
  }

  private ReplicaDirectory directory(String group) {
    return new ReplicaDirectory(root.resolve("raft").resolve(group));
  }
}
