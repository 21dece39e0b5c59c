package io.raftwood.bench.torture.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** The kinds of files of a stopped node, and ways to corrupt them. */
public enum StoppedNodeFiles {
  /** The Raft logs' segments. */
  LOG("raft/[^/]+/log/[0-9]+\\.seg"),
  /** The replicas' terms and votes. */
  VOTE("raft/[^/]+/meta/raft_meta"),
  /** The replicas' tablets. */
  TABLET("tablets/[^/]+@[0-9]+/([0-9]+\\.(sst|blob)|MANIFEST-[0-9]+|CURRENT)"),
  /** All files of stored snapshots. */
  SNAPSHOT("raft/[^/]+/snapshot/snapshot_[0-9]+/.+");

  private static final int CUT_MAX = 4096;
  private static final int BYTES_TRIED = 10_000;

  private final String pattern;

  StoppedNodeFiles(String pattern) {
    this.pattern = pattern;
  }

  /**
   * Flips one bit of one such file.
   *
   * @param data the data directory of a stopped node
   * @return what was done, for reports; empty if there is no such file
   */
  public Optional<String> flip(Path data, Random random) throws IOException {
    Optional<Path> chosen = choose(data, random);
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    try (RandomAccessFile file = new RandomAccessFile(chosen.get().toFile(), "rw")) {
      long at;
      int old;
      int tries = 0;
      do {
        // Most of a new segment is zeros that are never read.
        at = (long) (random.nextDouble() * file.length());
        file.seek(at);
        old = file.read();
      } while (old == 0 && ++tries < BYTES_TRIED);
      int bit = random.nextInt(Byte.SIZE);
      file.seek(at);
      file.write(old ^ (1 << bit));
      return Optional.of(data.relativize(chosen.get()) + ": bit " + bit + " of byte " + at);
    }
  }

  /**
   * Truncates one such file by 1 to 4096 bytes.
   *
   * @param data the data directory of a stopped node
   * @return what was done, for reports; empty if there is no such file
   */
  public Optional<String> cut(Path data, Random random) throws IOException {
    Optional<Path> chosen = choose(data, random);
    if (chosen.isEmpty()) {
      return Optional.empty();
    }
    try (RandomAccessFile file = new RandomAccessFile(chosen.get().toFile(), "rw")) {
      long length = file.length();
      long cut = 1L + random.nextInt((int) Math.min(length, CUT_MAX));
      file.setLength(length - cut);
      return Optional.of(
          data.relativize(chosen.get()) + ": the last " + cut + " of " + length + " bytes");
    }
  }

  private Optional<Path> choose(Path data, Random random) throws IOException {
    try (Stream<Path> all = Files.walk(data)) {
      List<Path> files =
          all.filter(file -> data.relativize(file).toString().matches(pattern))
              .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
              .sorted()
              .toList();
      return files.isEmpty()
          ? Optional.empty()
          : Optional.of(files.get(random.nextInt(files.size())));
    }
  }
}
