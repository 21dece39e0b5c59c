package io.raftwood.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.CliRun;
import io.raftwood.server.http.RunningEndpoint;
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
  void uploadsAlthoughTheClusterRefusesTheStatus(@TempDir Path directory) throws IOException {
    CliRun run =
        rotate(
            directory, "--max-age=26h", "--upload=cp \"$BACKUP_FILE\" \"${BACKUP_FILE%/*}/copy\"");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.err())
        .contains("could not update the backup status")
        .containsPattern("level-too-low|feature level");
    assertThat(CliRun.of("backup", "inspect", directory + "/copy").exitCode()).isZero();
  }

  @Test
  void anyFailedStepFailsTheUpload(@TempDir Path directory) throws IOException {
    CliRun run = rotate(directory, "--max-age=0", "--upload=(exit 7) | cat; true");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("is saved, but the upload failed: its command exited with 7");
    assertThat(directory.toFile().list()).hasSize(1);
  }

  @Test
  void badOptionsSaveNothing(@TempDir Path directory) throws IOException {
    for (String bad : List.of("--max-age=26", "--max-age=401d", "--upload= ")) {
      assertThat(rotate(directory, "--rate=1", bad).exitCode()).as(bad).isEqualTo(2);
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void whatAKilledRunHasLeftGoesBeforeTheSave(@TempDir Path directory) throws IOException {
    for (String name : List.of("raftwood-20260103T000000Z", "raftwood-20990101T000000Z", "own")) {
      Files.writeString(directory.resolve(name + ".backup.partial"), "pages");
    }
    assertThat(BackupRotation.run(directory, NOW, 1, file -> 3)).isEqualTo(3);
    assertThat(directory.toFile().list()).containsExactly("own.backup.partial");
  }

  @Test
  void aRunInProgressKeepsItsFile(@TempDir Path directory) throws IOException {
    Path slow = BackupRotation.file(directory, NOW.minusSeconds(60));
    try (BackupWriter writer = new BackupWriter(slow)) {
      assertThat(BackupRotation.run(directory, NOW, 1, file -> 0)).isZero();
      try (RunningEndpoint node = RunningEndpoint.start()) {
        node.isListed();
        for (String command : List.of("backup save", "export")) {
          String line = "%s %s -e %s".formatted(command, slow, node.address());
          assertThat(CliRun.of(line.split(" ", 0)).err()).contains("another command is writing");
        }
      }
      writer.finish(JSONObject.of("groups", List.of()));
    }
    assertThat(directory.toFile().list()).containsExactly(slow.getFileName().toString());
  }

  @Test
  void aBackupGetsItsNameOnlyAfterItsCheck(@TempDir Path directory) throws IOException {
    Path file = BackupRotation.file(directory, NOW);
    BackupOutput.Check check =
        reader -> {
          assertThat(reader.manifest().parts()).isEmpty();
          assertThat(file).doesNotExist();
          throw new IOException("corrupt");
        };
    try (BackupWriter writer = new BackupWriter(new BackupOutput.ToFile(file, check))) {
      assertThatThrownBy(() -> writer.finish(JSONObject.of("groups", List.of())))
          .hasMessage("corrupt");
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aMissingDirectoryIsReportedByTheSave(@TempDir Path directory) throws IOException {
    assertThat(rotate(directory.resolve("none"), "--rate=1", "--timeout=30").err())
        .contains("cannot write");
  }

  private static CliRun rotate(Path directory, String first, String second) throws IOException {
    try (RunningEndpoint node = RunningEndpoint.start()) {
      node.isListed();
      return CliRun.of(
          "backup",
          "rotate",
          directory.toString(),
          "--keep=1",
          first,
          second,
          "-e",
          node.address());
    }
  }

  @Test
  void deletesOnlyItsOwnOldFilesAndOnlyAfterANewBackup(@TempDir Path directory) throws IOException {
    save(directory.resolve("monday.backup"), "own");
    save(directory.resolve("raftwood-20260101T000000Z.backup"), "own");
    save(directory.resolve("raftwood-20260102T000000Z.backup"), "own");
    Files.createFile(directory.resolve("raftwood-20260103T000000Z.backup.partial"));
    assertThat(BackupRotation.run(directory, NOW, 1, file -> 3)).isEqualTo(3);
    assertThat(directory.toFile().list()).hasSize(4);

    Path saved = save(directory.resolve("raftwood-20260105T030405Z.backup"), "own");
    assertThat(BackupRotation.run(directory, NOW, 2, file -> file.equals(saved) ? 0 : 1)).isZero();
    assertThat(directory.toFile().list())
        .containsExactlyInAnyOrder(
            "monday.backup",
            "raftwood-20260102T000000Z.backup",
            "raftwood-20260105T030405Z.backup");
  }

  @Test
  void whatMayBeAnotherClustersNeitherGoesNorCounts(@TempDir Path directory) throws IOException {
    Path lost = save(BackupRotation.file(directory, NOW.minusSeconds(5)), "lost");
    Path unreadable = Files.createFile(BackupRotation.file(directory, NOW.minusSeconds(4)));
    Path oldest = save(BackupRotation.file(directory, NOW.minusSeconds(3)), "own");
    Path older = save(BackupRotation.file(directory, NOW.minusSeconds(2)), "own");
    Path other = save(BackupRotation.file(directory, NOW.minusSeconds(1)), "other");
    Path newest = save(BackupRotation.file(directory, NOW), "own");
    assertThat(BackupRotation.run(directory, NOW, 2, file -> 0)).isZero();
    assertThat(List.of(lost, unreadable, older, other, newest)).allMatch(Files::exists);
    assertThat(oldest).doesNotExist();
  }

  private static Path save(Path file, String cluster) throws IOException {
    try (BackupWriter writer = new BackupWriter(file)) {
      writer.finish(JSONObject.of("cluster", JSONObject.of("id", cluster), "groups", List.of()));
    }
    return file;
  }
}
