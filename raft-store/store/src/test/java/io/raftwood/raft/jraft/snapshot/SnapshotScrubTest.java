package io.raftwood.raft.jraft.snapshot;

import static io.raftwood.raft.jraft.snapshot.StoredSnapshots.TABLE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.storage.SnapshotManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotScrubTest {
  private static final int HOURS = 24;

  @TempDir Path root;

  private final Set<String> damaged = new HashSet<>();
  private StoredSnapshots stored;
  private SnapshotScrub scrub;
  private long nanos;

  @BeforeEach
  void start() throws IOException {
    stored = new StoredSnapshots(root);
    stored.save(9, 1, 2, 3);
    scrub =
        new SnapshotScrub(
            stored.storage,
            Duration.ofHours(HOURS),
            (file, what) -> damaged.add(file.getFileName().toString()),
            Runnable::run,
            () -> nanos);
    scrub.tick();
  }

  @Test
  void readsAreSpreadOverTheInterval() {
    pass(3);
    assertThat(scrub.readBytes()).isZero();
    pass(1);
    assertThat(scrub.readBytes()).isEqualTo(TABLE_BYTES);
    pass(HOURS - 4);
    assertThat(scrub.readBytes()).isEqualTo(6L * TABLE_BYTES);
    assertThat(damaged).isEmpty();
  }

  @Test
  void damageIsFoundWithinTheIntervalInFilesOfANewerSnapshotToo() throws IOException {
    stored.save(12, 1, 2, 3, 4, 5);
    StoredSnapshots.flipBit(stored.tablet().resolve("4.sst"));
    Files.delete(stored.tablet().resolve("0.sst"));
    pass(HOURS);
    assertThat(damaged).containsExactlyInAnyOrder("0.sst", "4.sst");
  }

  @Test
  void aFileThatANewerSnapshotLacksIsNoDamage() throws IOException {
    stored.save(12, 7);
    pass(HOURS);
    assertThat(damaged).isEmpty();
  }

  @Test
  void aDamagedManifestIsFound() throws IOException {
    StoredSnapshots.flipBit(stored.tablet().resolve(SnapshotManifest.FILE_NAME));
    pass(HOURS);
    assertThat(damaged).containsExactly(SnapshotManifest.FILE_NAME);
  }

  /** The directory stands for any failure to get at a file, such as a lack of descriptors. */
  @Test
  void aSnapshotThatCannotBeOpenedIsNoFaultButOneWithAWrongSealIs() throws IOException {
    Path seal = stored.tablet().resolveSibling(ChecksummedSnapshots.SEAL);
    Files.delete(seal);
    Files.createDirectory(seal);
    pass(HOURS);
    assertThat(stored.faults).isEmpty();
    Files.delete(seal);
    Files.createFile(seal);
    pass(HOURS);
    assertThat(stored.faults).isNotEmpty();
  }

  @Test
  void nothingIsReadOnceItIsClosed() {
    scrub.close();
    pass(HOURS);
    assertThat(scrub.readBytes()).isZero();
  }

  private void pass(int hours) {
    for (int i = 0; i < hours * 10; i++) {
      nanos += Duration.ofMinutes(6).toNanos();
      scrub.tick();
    }
  }
}
