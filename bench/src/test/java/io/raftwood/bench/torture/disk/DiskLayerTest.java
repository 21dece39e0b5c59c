package io.raftwood.bench.torture.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks that are plain directories. */
class DiskLayerTest {
  @TempDir Path base;

  @Test
  void directoriesAreGivenWhereNothingMoreIsNeededAndCannotBeHindered() throws IOException {
    try (Disks disks = DiskLayer.open(DiskLayer.Choice.AUTO, false, 2, base)) {
      assertThat(disks.limitation()).contains("no fault needs more");
      assertThat(disks.directory(1)).isEqualTo(base.resolve("n2"));
      assertThatThrownBy(() -> disks.cut(List.of(0), List.of())).isInstanceOf(IOException.class);
    }
  }
}
