package io.raftwood.raft.jraft.pitr;

import io.raftwood.raft.RecoveryWindow;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.log.LogArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a replica's history: base snapshots, log segments, and an empty file {@code
 * end-INDEX-MILLIS} for each entry that no replay may go beyond. Thread-safe without locks, so that
 * apply never waits for a deletion.
 */
final class ArchiveDirectory {
  private static final Pattern END = Pattern.compile("end-([0-9]{1,18})-([0-9]{1,18})");

  /** The name prefix of directories that are being created or deleted. */
  private static final String PARTIAL = ".";

  private final Path path;
  private final LogArchive log;
  private final NavigableMap<Long, BaseSnapshot> bases = new ConcurrentSkipListMap<>();
  private final NavigableMap<Long, Long> ends = new ConcurrentSkipListMap<>();

  ArchiveDirectory(Path path) throws IOException {
    this.path = path;
    log = new LogArchive(path.resolve("log"));
    for (Path file : list(path)) {
      String name = file.getFileName().toString();
      BaseSnapshot.parse(name).ifPresent(base -> bases.put(base.index(), base));
      Matcher end = END.matcher(name);
      if (end.matches()) {
        ends.put(Long.parseLong(end.group(1)), Long.parseLong(end.group(2)));
      } else if (name.startsWith(PARTIAL)) {
        DurableFiles.deleteTree(file);
      }
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  LogArchive log() {
    return log;
  }

  /** Oldest first. */
  List<BaseSnapshot> bases() {
    return List.copyOf(bases.values());
  }

  Path pathOf(BaseSnapshot base) {
    return path.resolve(base.name());
  }

  void add(BaseSnapshot base, Path checkpoint) throws IOException {
    if (bases.containsKey(base.index())) {
      return;
    }
    Path partial = Files.createDirectory(path.resolve(PARTIAL + base.name()));
    try {
      for (Path file : list(checkpoint)) {
        DurableFiles.linkOrCopy(file, partial.resolve(file.getFileName()));
      }
      DurableFiles.sync(partial);
      DurableFiles.rename(partial, pathOf(base));
      bases.put(base.index(), base);
    } finally {
      DurableFiles.deleteTree(partial);
    }
  }

  void delete(BaseSnapshot base) throws IOException {
    if (bases.remove(base.index(), base)) {
      Path doomed = path.resolve(PARTIAL + base.name());
      try {
        DurableFiles.rename(pathOf(base), doomed);
      } finally {
        // On a full disk even the rename can fail.
        DurableFiles.deleteTree(pathOf(base));
        DurableFiles.deleteTree(doomed);
      }
    }
  }

  /** Deletes what is older than every base. */
  void deleteUnreachable() throws IOException {
    Map.Entry<Long, BaseSnapshot> oldest = bases.firstEntry();
    log.deleteThrough(oldest == null ? Long.MAX_VALUE : oldest.getKey());
    // Without a base, an end may belong to one that is just being added.
    for (var end : ends.headMap(oldest == null ? 0 : oldest.getKey()).entrySet()) {
      Files.deleteIfExists(endFile(end.getKey(), end.getValue()));
      ends.remove(end.getKey());
    }
  }

  void addEnd(long index, long millis) throws IOException {
    if (ends.putIfAbsent(index, millis) == null) {
      Files.createFile(endFile(index, millis));
      DurableFiles.sync(path);
    }
  }

  private Path endFile(long index, long millis) {
    return path.resolve("end-" + index + "-" + millis);
  }

  /** The window from {@code base} to the first end after it, if there is one. */
  Optional<RecoveryWindow> untilEnd(BaseSnapshot base) {
    return Optional.ofNullable(ends.ceilingEntry(base.index()))
        .map(end -> base.until(end.getKey(), end.getValue(), false));
  }

  /** The size of the files that have no hard link outside this directory. */
  long exclusiveBytes() throws IOException {
    List<Path> files = new ArrayList<>(list(path.resolve("log")));
    for (BaseSnapshot base : bases.values()) {
      try {
        files.addAll(list(pathOf(base)));
      } catch (NoSuchFileException e) {
        bases.remove(base.index(), base);
      }
    }
    Map<Object, Integer> links = new HashMap<>();
    long bytes = 0;
    for (Path file : files) {
      Map<String, Object> stat = Files.readAttributes(file, "unix:ino,nlink,size");
      if (links.merge(stat.get("ino"), 1, Integer::sum).equals(stat.get("nlink"))) {
        bytes += (Long) stat.get("size");
      }
    }
    return bytes;
  }
}
