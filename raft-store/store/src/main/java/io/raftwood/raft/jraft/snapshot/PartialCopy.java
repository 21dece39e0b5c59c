package io.raftwood.raft.jraft.snapshot;

import io.raftwood.raft.jraft.snapshot.SnapshotSource.BrokenException;
import io.raftwood.storage.DamagedSnapshotException;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.SnapshotManifest.FileDigest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A resumable snapshot download: its files so far, in a directory that survives restarts. Each is
 * named by the SHA-256 that it is to have: RocksDB's names mean other files on another leader. What
 * is found there is hashed again before it counts, so nothing has to be synced until it is whole.
 */
final class PartialCopy {
  static final String DIRECTORY = "incoming";

  private static final int BUFFER_BYTES = 64 << 10;

  private final Path directory;
  private final SnapshotManifest manifest;
  private final SnapshotSource source;
  private final IncomingSnapshot incoming;
  private final long totalBytes;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private long doneBytes;

  PartialCopy(
      Path directory, SnapshotManifest manifest, SnapshotSource source, IncomingSnapshot incoming) {
    this.directory = directory;
    this.manifest = manifest;
    this.source = source;
    this.incoming = incoming;
    totalBytes = manifest.files().values().stream().mapToLong(FileDigest::length).sum();
  }

  long totalBytes() {
    return totalBytes;
  }

  /**
   * Puts all files of the manifest into {@code target}, verified and synced.
   *
   * @param stored the checkpoint of this replica's newest snapshot, which may have some of them
   * @throws DamagedSnapshotException if the leader's file does not match its manifest
   */
  void complete(Path target, Path stored) throws BrokenException, IOException {
    advance(0);
    Files.createDirectories(directory);
    deleteUnwanted();
    adopt(stored);
    for (Map.Entry<String, FileDigest> file : manifest.files().entrySet()) {
      Path kept = path(file.getValue());
      String name = SnapshotFiles.TABLET + "/" + file.getKey();
      // What was kept may be the damaged part: then all of the file is fetched.
      boolean resumed = Files.exists(kept) && fetch(name, file.getValue(), kept);
      if (!resumed && !fetch(name, file.getValue(), kept)) {
        throw new DamagedSnapshotException(file.getKey(), "has another content (SHA-256)");
      }
      DurableFiles.linkOrCopy(kept, target.resolve(file.getKey()));
    }
    DurableFiles.sync(target);
  }

  private Path path(FileDigest digest) {
    return directory.resolve(digest.sha256().toHex());
  }

  private void deleteUnwanted() throws IOException {
    Set<Path> wanted =
        manifest.files().values().stream().map(this::path).collect(Collectors.toSet());
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(file -> !wanted.contains(file)).toList()) {
        DurableFiles.deleteTree(file);
      }
    }
  }

  /** Reuses stored files, but only whole ones: the tablet may share them, so never append. */
  private void adopt(Path stored) throws IOException {
    Set<FileDigest> wanted = Set.copyOf(manifest.files().values());
    for (Map.Entry<String, FileDigest> own : SnapshotManifest.filesOf(stored).entrySet()) {
      Path file = stored.resolve(own.getKey());
      FileDigest digest = own.getValue();
      if (wanted.contains(digest)
          && Files.isRegularFile(file)
          && Files.size(file) == digest.length()
          && Files.notExists(path(digest))) {
        DurableFiles.linkOrCopy(file, path(digest));
      }
    }
  }

  /** Appends what {@code path} lacks; returns whether it is then as wanted, else deletes it. */
  private boolean fetch(String name, FileDigest wanted, Path path)
      throws BrokenException, IOException {
    long before = doneBytes;
    MessageDigest sha256 = SnapshotManifest.sha256();
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      long kept = file.length();
      if (kept <= wanted.length()) {
        for (int count = file.read(buffer); count > 0; count = file.read(buffer)) {
          source.checkCancelled();
          sha256.update(buffer, 0, count);
          advance(count);
        }
        if (kept == wanted.length()) {
          source.skip(name);
        }
        source.read(
            name,
            kept,
            wanted.length(),
            piece -> {
              for (int at = 0; at < piece.size(); at += BUFFER_BYTES) {
                int count = Math.min(BUFFER_BYTES, piece.size() - at);
                piece.substring(at, at + count).copyTo(buffer, 0);
                sha256.update(buffer, 0, count);
                file.write(buffer, 0, count);
              }
              advance(piece.size());
            });
        if (MessageDigest.isEqual(sha256.digest(), wanted.sha256().unsafeArray())) {
          return true;
        }
      }
    }
    Files.delete(path);
    advance(before - doneBytes);
    return false;
  }

  private void advance(long bytes) {
    doneBytes += bytes;
    incoming.advanced(doneBytes, totalBytes);
  }
}
