package io.raftwood.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRotationTest {
  private static final Instant NOW = Instant.parse("2026-01-05T03:04:05Z");

  @Test
  void deletesOnlyItsOwnOldFilesAndOnlyAfterANewBackup(@TempDir Path directory) throws IOException {
    for (String name :
        List.of(
            "monday.backup",
            "raftwood-20260101T000000Z.backup",
            "raftwood-20260102T000000Z.backup",
            "raftwood-20260103T000000Z.backup.partial")) {
      Files.createFile(directory.resolve(name));
    }
    assertThat(BackupRotation.run(directory, NOW, 1, file -> 3)).isEqualTo(3);
    assertThat(directory.toFile().list()).hasSize(4);

    Path saved = Files.createFile(directory.resolve("raftwood-20260105T030405Z.backup"));
    assertThat(BackupRotation.run(directory, NOW, 2, file -> file.equals(saved) ? 0 : 1)).isZero();
    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder(
            "monday.backup",
            "raftwood-20260102T000000Z.backup",
            "raftwood-20260105T030405Z.backup");
  }
}
