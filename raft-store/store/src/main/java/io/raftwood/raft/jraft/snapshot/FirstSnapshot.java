package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.raftwood.raft.apply.Position;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.SnapshotManifest.FileDigest;
import io.raftwood.storage.Tablet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The snapshot with which a group begins that is split off another. Its log begins behind it, so an
 * empty replica can only be filled by a copy, never by a log that lacks the inherited state.
 */
public final class FirstSnapshot {
  private FirstSnapshot() {}

  /**
   * Stores {@code tablet} as the only snapshot below {@code root}, for a replica that does not run.
   *
   * @param ofParent a snapshot whose files need not be read again
   */
  public static void write(Path root, Tablet tablet, Configuration voters, Path ofParent)
      throws IOException {
    DurableFiles.deleteTree(root);
    ChecksummedSnapshots snapshots =
        new ChecksummedSnapshots(
            root.toString(),
            new RaftOptions(),
            new IncomingSnapshot(new RateLimiter(System::nanoTime), 0),
            damage -> {});
    SnapshotWriter writer = snapshots.init(null) ? snapshots.create() : null;
    if (writer == null) {
      throw new IOException("cannot create a snapshot in " + root);
    }
    Position position = Position.read(tablet);
    Path directory = Path.of(writer.getPath(), SnapshotFiles.TABLET);
    tablet.checkpoint(directory);
    Map<String, FileDigest> known =
        SnapshotManifest.shared(directory, ofParent.resolve(SnapshotFiles.TABLET));
    SnapshotManifest manifest =
        SnapshotFiles.writeManifest(directory, tablet.group(), position, known);
    SnapshotFiles.fresh(directory, manifest, known).forEach(tablet::verify);
    SnapshotFiles.addFiles(writer, manifest);
    writer.saveMeta(
        SnapshotMeta.newBuilder()
            .setLastIncludedIndex(position.index())
            .setLastIncludedTerm(position.term())
            .addAllPeers(voters.getPeers().stream().map(String::valueOf).toList())
            .build());
    writer.close();
    ChecksummedSnapshots.verify(snapshots.path(position.index()));
    DurableFiles.sync(root);
  }
}
