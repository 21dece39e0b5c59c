package io.raftwood.storage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class UnreadableFileIT {
  /** An empty file that can be opened, and whose first read fails with EIO. */
  private static final Path BAD_SECTOR = Path.of("/proc/self/mem");

  @TempDir Path snapshot;

  /** The scrub and a leader whose snapshot was rejected act on no other exception. */
  @Test
  void aFileWithABadSectorIsDamaged() throws IOException {
    Path file = Files.createFile(snapshot.resolve("3.sst"));
    SnapshotManifest.write(snapshot, Map.of());
    Files.delete(file);
    Files.createSymbolicLink(file, BAD_SECTOR);
    assertThatThrownBy(() -> SnapshotManifest.verify(snapshot, "3.sst"))
        .isInstanceOf(DamagedSnapshotException.class)
        .hasMessageContaining("3.sst: is unreadable");
    assertThatThrownBy(() -> SnapshotManifest.verify(snapshot))
        .isInstanceOf(DamagedSnapshotException.class);
    Files.delete(file);
  }
}
