package io.raftwood.membership.join;

import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.level.LevelFile;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's data directory: held by one process at a time, with the node's identity in it. Opening
 * counts a process start, durably, before anything else happens. Thread-safe; getters do not wait
 * for a write.
 */
public final class DataDirectory implements IdentityStore, LevelFile, AutoCloseable {
  /** The file that is locked while a process uses the directory. */
  public static final String LOCK_FILE = "node.lock";

  /** The file with the node's identity. */
  public static final String IDENTITY_FILE = "identity";

  private static final String TEMPORARY_FILE = "identity.tmp";
  private static final String FOUNDING_FILE = "founding";
  private static final String PREDECESSORS_FILE = "predecessors";

  /** They have to fit into a refusal of the handshake between nodes. */
  private static final int PREDECESSORS_MAX = 8;

  private static final int INCARNATION_BYTES = 16;

  private final Path directory;
  private final FileChannel lockChannel;
  private volatile NodeIdentity identity;
  private volatile int level;
  private volatile boolean founding;
  private volatile List<String> predecessors;

  private DataDirectory(Path directory, FileChannel lockChannel, IdentityFile.Content content) {
    this.directory = directory;
    this.lockChannel = lockChannel;
    this.identity = content.identity();
    this.level = content.level();
    this.founding = Files.exists(directory.resolve(FOUNDING_FILE));
    this.predecessors = new LinesFile(directory.resolve(PREDECESSORS_FILE)).read();
  }

  /**
   * Locks {@code directory}, creating it if need be, and counts a start of the node called {@code
   * name}. A directory without identity gets a new incarnation.
   *
   * @param stateEntries the subdirectories for data, which are made private. If one is there and
   *     the identity is not, the directory is refused
   * @throws DataDirectoryException when another process holds it, when it belongs to another node,
   *     or when the identity is missing or damaged
   * @throws BuildTooOldException when its cluster has a feature level that this build does not know
   */
  public static DataDirectory open(Path directory, String name, List<String> stateEntries) {
    FileChannel lock = lock(directory);
    try {
      Optional<IdentityFile.Content> found = read(directory);
      int level = found.map(IdentityFile.Content::level).orElse(FeatureLevel.FIRST);
      if (level > FeatureLevel.NEWEST) {
        throw new BuildTooOldException("data directory " + directory, level);
      }
      NodeIdentity next =
          found.isPresent()
              ? checkName(directory, name, found.get().identity()).startedAgain()
              : firstStart(directory, name, stateEntries);
      DataDirectory opened =
          new DataDirectory(directory, lock, new IdentityFile.Content(next, level));
      opened.save(next);
      // The directory itself may be a mount point or a home, whose mode is its owner's choice.
      stateEntries.forEach(entry -> makePrivate(directory.resolve(entry)));
      return opened;
    } catch (DataDirectoryException e) {
      closeQuietly(lock, e);
      throw e;
    }
  }

  private static void makePrivate(Path entry) {
    try {
      PrivateFiles.directory(entry);
    } catch (IOException e) {
      throw new DataDirectoryException("cannot create " + IoErrors.describe(entry, e), e);
    }
  }

  public Path path() {
    return directory;
  }

  @Override
  public NodeIdentity current() {
    return identity;
  }

  /**
   * A node that agrees to found a cluster also records the newest level: a new cluster has no older
   * build to roll back to.
   */
  @Override
  public synchronized void save(NodeIdentity changed) {
    boolean founds = changed.phase() == FormationPhase.PREPARED;
    if (founds && !founding) {
      Path mark = directory.resolve(FOUNDING_FILE);
      try {
        DurableFiles.write(mark, new byte[0]);
      } catch (IOException e) {
        throw new DataDirectoryException("cannot write " + IoErrors.describe(mark, e), e);
      }
      founding = true;
    }
    write(new IdentityFile.Content(changed, founds ? FeatureLevel.NEWEST : level));
  }

  /**
   * Whether this incarnation has agreed to found its cluster, in this start or an earlier one, and
   * {@link #endFounding} has not been called since.
   */
  public boolean isFounding() {
    NodeIdentity self = identity;
    return founding
        && self.formation()
            .flatMap(formation -> formation.member(self.name()))
            .filter(member -> member.incarnation().equals(self.incarnation()))
            .isPresent();
  }

  /** Notes that the new cluster has all its defaults. */
  public synchronized void endFounding() {
    Path mark = directory.resolve(FOUNDING_FILE);
    try {
      Files.deleteIfExists(mark);
    } catch (IOException e) {
      throw new DataDirectoryException("cannot delete " + IoErrors.describe(mark, e), e);
    }
    founding = false;
  }

  @Override
  public List<String> predecessors() {
    // A recovery can be interrupted between noting the cluster and leaving it.
    Optional<String> own = identity.clusterId();
    return predecessors.stream().filter(id -> !own.equals(Optional.of(id))).toList();
  }

  /** Notes that this node leaves the cluster {@code clusterId} for one that succeeds it. */
  public synchronized void succeed(String clusterId) {
    List<String> all =
        Stream.concat(Stream.of(clusterId), predecessors.stream())
            .distinct()
            .limit(PREDECESSORS_MAX)
            .toList();
    new LinesFile(directory.resolve(PREDECESSORS_FILE)).write(all);
    predecessors = all;
  }

  @Override
  public int level() {
    return level;
  }

  @Override
  public synchronized void raise(int higher) {
    if (higher > level) {
      write(new IdentityFile.Content(identity, higher));
    }
  }

  private void write(IdentityFile.Content content) {
    Path temporary = directory.resolve(TEMPORARY_FILE);
    byte[] bytes = IdentityFile.encode(content).getBytes(StandardCharsets.UTF_8);
    try {
      writeDurably(temporary, bytes);
      Files.move(
          temporary,
          directory.resolve(IDENTITY_FILE),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
      try (FileChannel entry = FileChannel.open(directory, StandardOpenOption.READ)) {
        entry.force(true);
      }
    } catch (IOException e) {
      throw new DataDirectoryException(
          "cannot write " + IoErrors.describe(directory.resolve(IDENTITY_FILE), e), e);
    }
    identity = content.identity();
    level = content.level();
  }

  @Override
  public String newIncarnation() {
    return randomIncarnation();
  }

  /** Gives the directory up for other processes. */
  @Override
  public void close() {
    try {
      lockChannel.close();
    } catch (IOException e) {
      throw new DataDirectoryException("cannot unlock " + IoErrors.describe(directory, e), e);
    }
  }

  /**
   * Empties the directory of a node that does not run, so that its next start is that of a new
   * incarnation. The identity goes first: what an interruption leaves behind, no node starts on.
   *
   * @param stateEntries names of which at least one is in the directory of a node, if the identity
   *     is not
   * @param spared the name of a file that stays
   * @throws DataDirectoryException when it is not a node's directory, is in use, or cannot be
   *     emptied
   */
  public static void wipe(Path directory, List<String> stateEntries, String spared) {
    boolean ofNode =
        Files.exists(directory.resolve(IDENTITY_FILE))
            || stateEntries.stream().anyMatch(entry -> Files.exists(directory.resolve(entry)));
    if (!ofNode) {
      throw new DataDirectoryException(
          directory + " is not the data directory of a node: nothing was deleted");
    }
    FileChannel lock = lock(directory);
    try (lock) {
      Files.deleteIfExists(directory.resolve(IDENTITY_FILE));
      DurableFiles.sync(directory);
      for (Path entry : entries(directory)) {
        if (!entry.endsWith(LOCK_FILE) && !entry.endsWith(spared)) {
          DurableFiles.deleteTree(entry);
        }
      }
    } catch (IOException e) {
      throw new DataDirectoryException("cannot empty " + IoErrors.describe(directory, e), e);
    }
  }

  private static List<Path> entries(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }

  private static FileChannel lock(Path directory) {
    try {
      Files.createDirectories(directory);
      return DirectoryLock.tryLock(directory.resolve(LOCK_FILE))
          .orElseThrow(() ->
              new DataDirectoryException(
                  "data directory "
                      + directory
                      + " is in use by another process: stop that one first, or configure"
                      + " another directory"));
    } catch (IOException e) {
      throw new DataDirectoryException(
          "cannot use data directory " + IoErrors.describe(directory, e), e);
    }
  }

  private static Optional<IdentityFile.Content> read(Path directory) {
    Path file = directory.resolve(IDENTITY_FILE);
    try {
      byte[] bytes = Files.readAllBytes(file);
      return Optional.of(IdentityFile.decode(new String(bytes, StandardCharsets.UTF_8)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new DataDirectoryException("cannot read " + IoErrors.describe(file, e), e);
    } catch (MalformedBytesException e) {
      throw new DataDirectoryException(
          file
              + " is damaged ("
              + e.getMessage()
              + "): empty the data directory, and the node rejoins its cluster as a replacement",
          e);
    }
  }

  private static NodeIdentity checkName(Path directory, String name, NodeIdentity found) {
    if (!found.name().equals(name)) {
      throw new DataDirectoryException(
          "data directory "
              + directory
              + " belongs to node '"
              + found.name()
              + "', but this node is called '"
              + name
              + "': correct the name or the directory in the configuration");
    }
    return found;
  }

  private static NodeIdentity firstStart(Path directory, String name, List<String> stateEntries) {
    for (String entry : stateEntries) {
      if (Files.exists(directory.resolve(entry))) {
        throw new DataDirectoryException(
            "data directory "
                + directory
                + " has '"
                + entry
                + "' but no identity file: empty it, and the node rejoins its cluster as a"
                + " replacement");
      }
    }
    return NodeIdentity.fresh(name, randomIncarnation(), 1);
  }

  private static String randomIncarnation() {
    byte[] bytes = new byte[INCARNATION_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private static void writeDurably(Path file, byte[] bytes) throws IOException {
    try (FileChannel out =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes);
      while (buffer.hasRemaining()) {
        out.write(buffer);
      }
      out.force(true);
    }
  }

  private static void closeQuietly(FileChannel channel, DataDirectoryException reason) {
    try {
      channel.close();
    } catch (IOException e) {
      reason.addSuppressed(e);
    }
  }
}
