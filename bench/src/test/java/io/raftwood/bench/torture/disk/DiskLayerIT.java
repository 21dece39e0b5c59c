package io.raftwood.bench.torture.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks on loop devices, which need root. */
class DiskLayerIT {
  @TempDir Path base;

  @Test
  void aPowerCutTakesWhatWasNotSyncedAndNothingElse() throws IOException {
    Disks disks = DiskLayer.open(DiskLayer.Choice.AUTO, true, 2, base);
    try {
      Assumptions.assumeTrue(disks.limitation().isEmpty(), disks.description());
      Path struck = disks.directory(0);
      Path spared = disks.directory(1);
      write(struck.resolve("synced"), true);
      write(struck.resolve("unsynced"), false);
      write(spared.resolve("unsynced"), false);
      disks.cut(List.of(0), List.of());
      assertThatThrownBy(() -> write(struck.resolve("late"), true)).isInstanceOf(IOException.class);
      disks.restore(List.of(0));
      assertThat(struck.resolve("synced")).hasContent("content");
      assertThat(struck.resolve("unsynced")).doesNotExist();
      assertThat(struck.resolve("late")).doesNotExist();
      assertThat(spared.resolve("unsynced")).hasContent("content");
    } finally {
      disks.close();
    }
    assertThat(Files.readString(Path.of("/proc/mounts"))).doesNotContain(base.toString());
  }

  @Test
  void aFullDiskTakesNothingUntilItIsFreed() throws IOException {
    try (Disks disks = DiskLayer.open(DiskLayer.Choice.AUTO, true, 1, base)) {
      Assumptions.assumeTrue(disks.limitation().isEmpty(), disks.description());
      Path file = disks.directory(0).resolve("file");
      disks.fill(0);
      assertThatThrownBy(() -> write(file, true)).isInstanceOf(IOException.class);
      disks.free(0);
      write(file, true);
      assertThat(file).hasContent("content");
    }
  }

  @Test
  void aPowerCutDoesNotFillAFreedDiskAgain() throws IOException {
    try (Disks disks = DiskLayer.open(DiskLayer.Choice.AUTO, true, 1, base)) {
      Assumptions.assumeTrue(disks.limitation().isEmpty(), disks.description());
      Path directory = disks.directory(0);
      disks.fill(0);
      // As any sync of a node does, this commits the journal with the fillers in it.
      try (FileChannel channel = FileChannel.open(directory)) {
        channel.force(true);
      }
      disks.free(0);
      disks.cut(List.of(0), List.of());
      disks.restore(List.of(0));
      assertThat(directory).isDirectoryNotContaining("glob:**/filler-*");
    }
  }

  private static void write(Path file, boolean synced) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap("content".getBytes(StandardCharsets.US_ASCII)));
      if (synced) {
        channel.force(true);
      }
    }
  }
}
