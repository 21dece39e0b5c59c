package io.raftwood.raft.jraft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.raftwood.raft.apply.Position;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.Tablet;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A checkpoint that shares {@code 0.sst} with the last snapshot, and has other files beside it. */
class SnapshotFilesTest {
  @TempDir Path root;

  private final List<String> verified = new ArrayList<>();
  private final List<StorageException> faults = new ArrayList<>();
  private StoredSnapshots stored;
  private SnapshotWriter writer;
  private Path checkpoint;
  private String damaged = "";

  @BeforeEach
  void checkpoint() throws IOException {
    stored = new StoredSnapshots(root);
    stored.save(9, 1, 2);
    writer = stored.storage.create();
    checkpoint = Files.createDirectory(Path.of(writer.getPath(), SnapshotFiles.TABLET));
    Files.createLink(checkpoint.resolve("0.sst"), stored.tablet().resolve("0.sst"));
    Files.write(checkpoint.resolve("1.sst"), new byte[StoredSnapshots.TABLE_BYTES]);
    Files.write(checkpoint.resolve("2.blob"), new byte[1]);
    Files.write(checkpoint.resolve("CURRENT"), new byte[1]);
  }

  @Test
  void onlyNewFilesAreReadAndAnOldNameWithItsOldLengthIsNoOldFile() {
    assertThat(finish().isOk()).isTrue();
    assertThat(verified).containsExactly("1.sst", "2.blob");
    assertThat(SnapshotManifest.verify(checkpoint).files()).hasSize(4);
  }

  @Test
  void anOldFileKeepsItsChecksumSoThatDamageToItIsNeverVouchedFor() throws IOException {
    StoredSnapshots.flipBit(checkpoint.resolve("0.sst"));
    assertThat(finish().isOk()).isTrue();
    assertThat(SnapshotManifest.read(checkpoint).files().get("0.sst"))
        .isEqualTo(SnapshotManifest.read(stored.tablet()).files().get("0.sst"));
  }

  @Test
  void withoutASoundManifestAllFilesAreRead() throws IOException {
    StoredSnapshots.flipBit(stored.tablet().resolve(SnapshotManifest.FILE_NAME));
    assertThat(finish().isOk()).isTrue();
    assertThat(verified).containsExactly("0.sst", "1.sst", "2.blob");
  }

  @Test
  void aNewFileThatIsDamagedIsAFaultAndMakesNoSnapshot() {
    damaged = "2.blob";
    assertThat(finish().isOk()).isFalse();
    assertThat(faults).hasSize(1);
  }

  private Status finish() {
    Tablet tablet =
        (Tablet)
            Proxy.newProxyInstance(
                Tablet.class.getClassLoader(),
                new Class<?>[] {Tablet.class},
                (proxy, method, arguments) -> {
                  verified.add(((Path) arguments[0]).getFileName().toString());
                  if (verified.contains(damaged)) {
                    throw new StorageException("damaged");
                  }
                  return null;
                });
    return new SnapshotFiles(
            "g",
            stored.tablet()::getParent,
            stored.incoming,
            Runnable::run,
            index -> {},
            faults::add)
        .finish(tablet, new Position(12, 1, 0, 0), writer, null);
  }
}
