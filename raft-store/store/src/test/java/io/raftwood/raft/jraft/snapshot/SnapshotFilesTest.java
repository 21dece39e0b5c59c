package io.raftwood.raft.jraft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.Tablet;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  /** Its log may keep a deposed leader's entries where the group has changes of voters. */
  @Test
  void aSnapshotThatSkipsEntriesIsAnnouncedEvenIfTheTabletStays() throws IOException {
    Files.delete(stored.tablet().resolve(SnapshotManifest.FILE_NAME));
    SnapshotFiles.writeManifest(stored.tablet(), "g", Position.ZERO, Map.of());
    List<String> calls = new ArrayList<>();
    SnapshotFiles files = files();
    files.reportTo(
        (SnapshotListener)
            Proxy.newProxyInstance(
                SnapshotListener.class.getClassLoader(),
                new Class<?>[] {SnapshotListener.class},
                (proxy, method, arguments) -> calls.add(method.getName())));
    try (SnapshotReader reader = stored.storage.open();
        ReplicaState state =
            new ReplicaState(
                "g", new InMemoryTablets(), List.of(), new BarrierHashes(Runnable::run))) {
      files.load(state, reader);
      assertThat(calls)
          .as("at a start, perhaps after a crash in a copy")
          .containsExactly("loading");
      stored.incoming.verified(9);
      files.load(state, reader);
    }
    assertThat(calls).containsExactly("loading", "loading");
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
    return files().finish(tablet, new Position(12, 1, 0, 0), writer, null);
  }

  private SnapshotFiles files() {
    return new SnapshotFiles(
        "g", stored.tablet()::getParent, stored.incoming, Runnable::run, index -> {}, faults::add);
  }
}
