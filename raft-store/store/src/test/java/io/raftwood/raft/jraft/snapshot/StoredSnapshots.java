package io.raftwood.raft.jraft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.util.Endpoint;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** One replica's stored snapshots, whose tables hold random bytes. */
final class StoredSnapshots {
  /** Several pieces, and a part of one. */
  static final int TABLE_BYTES = 1_000_000;

  final IncomingSnapshot incoming =
      new IncomingSnapshot(new RateLimiter(System::nanoTime), 1L << 40);
  final List<StorageException> faults = new ArrayList<>();
  final ChecksummedSnapshots storage;

  StoredSnapshots(Path root) {
    storage = new ChecksummedSnapshots(root.toString(), new RaftOptions(), incoming, faults::add);
    storage.setServerAddr(new Endpoint("127.0.0.1", 1));
    assertThat(storage.init(null)).isTrue();
  }

  /** Stores tables {@code 0.sst}, {@code 1.sst}, ..., each with the content of its seed. */
  void save(long index, int... seeds) throws IOException {
    try (SnapshotWriter writer = storage.create()) {
      Path tablet = Files.createDirectory(Path.of(writer.getPath(), SnapshotFiles.TABLET));
      for (int i = 0; i < seeds.length; i++) {
        byte[] content = new byte[TABLE_BYTES];
        new Random(seeds[i]).nextBytes(content);
        Files.write(tablet.resolve(i + ".sst"), content);
      }
      SnapshotFiles.addFiles(writer, SnapshotManifest.write(tablet, Map.of()));
      writer.saveMeta(
          SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(1).build());
    }
  }

  /** The checkpoint of the newest snapshot. */
  Path tablet() {
    return storage.path(storage.getLastSnapshotIndex()).resolve(SnapshotFiles.TABLET);
  }

  static void flipBit(Path file) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
  }
}
