package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.storage.DamagedSnapshotException;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.SnapshotManifest.FileDigest;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletClosedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots: a checkpoint of the tablet in the sub-directory {@code tablet}, with a manifest that
 * carries a SHA-256 of every file. The checkpoint is taken on the apply thread (hard links), the
 * manifest written in the background. Only files that the last snapshot lacks are read for it.
 */
public final class SnapshotFiles {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFiles.class);
  static final String TABLET = "tablet";
  private static final String INDEX = "index";

  private final String group;
  private final Supplier<Path> newest;
  private final IncomingSnapshot incoming;
  private final Executor background;
  private final Consumer<Long> saved;
  private final Consumer<StorageException> damaged;
  private volatile Optional<SnapshotListener> listener = Optional.empty();

  /**
   * The snapshot files of {@code group}.
   *
   * @param newest the directory of the newest stored snapshot; it need not exist
   * @param saved is told the applied index of each completed snapshot
   * @param damaged is told when a snapshot was to be taken of a damaged tablet; a fault
   */
  public SnapshotFiles(
      String group,
      Supplier<Path> newest,
      IncomingSnapshot incoming,
      Executor background,
      Consumer<Long> saved,
      Consumer<StorageException> damaged) {
    this.group = group;
    this.newest = newest;
    this.incoming = incoming;
    this.background = background;
    this.saved = saved;
    this.damaged = damaged;
  }

  public void reportTo(SnapshotListener target) {
    listener = Optional.of(target);
  }

  /** Apply thread. Calls {@code done} exactly once, from another thread. */
  public void save(ReplicaState state, SnapshotWriter writer, Closure done) {
    listener.ifPresent(SnapshotListener::taking);
    Position position = state.applied();
    Path directory = Path.of(writer.getPath(), TABLET);
    RuntimeException failure = null;
    try {
      state.tablet().checkpoint(directory);
    } catch (RuntimeException e) {
      failure = e;
    }
    RuntimeException failed = failure;
    Tablet tablet = state.tablet();
    background.execute(() -> done.run(finish(tablet, position, writer, failed)));
  }

  /**
   * Damage must not spread: the manifest would vouch for whatever a new file holds. After hashing,
   * so that a file that is sound now was sound then.
   */
  private boolean sound(Tablet tablet, List<Path> files) {
    try {
      files.forEach(tablet::verify);
      return true;
    } catch (TabletClosedException e) {
      LOG.debug("{}: no snapshot, the tablet was closed or replaced", group);
      return false;
    } catch (StorageException e) {
      damaged.accept(e);
      return false;
    }
  }

  /** Writes the manifest of a checkpoint, unless taking that has {@code failed}. */
  Status finish(Tablet tablet, Position position, SnapshotWriter writer, RuntimeException failed) {
    try {
      if (failed != null) {
        throw failed;
      }
      Path directory = Path.of(writer.getPath(), TABLET);
      Map<String, FileDigest> known =
          SnapshotManifest.shared(directory, newest.get().resolve(TABLET));
      SnapshotManifest manifest = writeManifest(directory, group, position, known);
      if (!sound(tablet, fresh(directory, manifest, known))) {
        return new Status(RaftError.EIO, "the tablet is damaged");
      }
      addFiles(writer, manifest);
      listener.ifPresent(told -> told.taken(directory, position, tablet.generation()));
      saved.accept(position.index());
      return Status.OK();
    } catch (RuntimeException e) {
      LOG.error("{}: the snapshot at index {} failed; the previous one stays", group, position, e);
      return new Status(RaftError.EIO, "%s", e.toString());
    }
  }

  static SnapshotManifest writeManifest(
      Path directory, String group, Position position, Map<String, FileDigest> known) {
    return SnapshotManifest.write(
        directory,
        Map.of(
            "group",
            group,
            INDEX,
            Long.toString(position.index()),
            "revision",
            Long.toString(position.revision())),
        known);
  }

  /** The table and blob files that no earlier snapshot has verified. */
  static List<Path> fresh(
      Path directory, SnapshotManifest manifest, Map<String, FileDigest> known) {
    return manifest.files().keySet().stream()
        .filter(name -> !known.containsKey(name))
        .map(directory::resolve)
        .filter(SnapshotManifest::isImmutable)
        .toList();
  }

  /** Lists the files for JRaft, which lets followers read no others. */
  static void addFiles(SnapshotWriter writer, SnapshotManifest manifest) {
    manifest.files().keySet().forEach(name -> writer.addFile(TABLET + "/" + name));
    writer.addFile(TABLET + "/" + SnapshotManifest.FILE_NAME);
  }

  /**
   * Apply thread. At a start the tablet is normally ahead of the newest snapshot and nothing is
   * done; a snapshot that came from the leader is installed, and verified first unless it came just
   * now.
   *
   * @throws DamagedSnapshotException when the files do not match the manifest
   */
  public void load(ReplicaState state, SnapshotReader reader) {
    installIfNewer(state, reader);
    incoming.loaded(reader);
  }

  private void installIfNewer(ReplicaState state, SnapshotReader reader) {
    long last = reader.load().getLastIncludedIndex();
    listener.ifPresent(told -> told.loading(last, reader.load().getLastIncludedTerm()));
    boolean verified = incoming.takeVerified(last);
    if (state.applied().index() >= last) {
      return; // whatever has become of its files
    }
    // Entries that change voters only are in JRaft's index, but not in the tablet's.
    Path directory = Path.of(reader.getPath(), TABLET);
    long index = index(SnapshotManifest.read(directory));
    if (state.applied().index() >= index) {
      return;
    }
    if (!verified) {
      SnapshotManifest.verify(directory);
    }
    long before = state.applied().index();
    listener.ifPresent(SnapshotListener::installing);
    state.install(directory);
    saved.accept(index);
    LOG.info("{}: installed the snapshot at index {} (was at {})", group, index, before);
  }

  private static long index(SnapshotManifest manifest) {
    return manifest
        .attribute(INDEX)
        .map(Long::parseLong)
        .orElseThrow(
            () -> new DamagedSnapshotException(SnapshotManifest.FILE_NAME, "names no index"));
  }
}
