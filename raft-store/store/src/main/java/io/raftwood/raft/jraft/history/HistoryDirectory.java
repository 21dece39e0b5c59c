package io.raftwood.raft.jraft.history;

import io.raftwood.raft.RecoveryWindow;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.log.HistorySegments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a replica's history: base snapshots, log segments, and an empty file {@code
 * end-INDEX-MILLIS} for each entry that no replay may go beyond. Thread-safe. Only deletions take
 * the lock, so that apply never waits for one.
 */
final class HistoryDirectory {
  private static final Pattern END = Pattern.compile("end-([0-9]{1,18})-([0-9]{1,18})");

  /** The name prefix of directories that are being created or deleted. */
  private static final String PARTIAL = ".";

  private final Path path;
  private final HistorySegments log;
  private final NavigableMap<Long, BaseSnapshot> bases = new ConcurrentSkipListMap<>();
  private final NavigableMap<Long, Long> ends = new ConcurrentSkipListMap<>();
  private boolean closed;

  HistoryDirectory(Path path) throws IOException {
    this.path = path;
    log = new HistorySegments(path.resolve("log"));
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

  HistorySegments log() {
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

  /** Waits for a deletion in progress; later ones leave the files alone. */
  synchronized void close() {
    closed = true;
  }

  synchronized void delete(BaseSnapshot base) throws IOException {
    if (bases.remove(base.index(), base) && !closed) {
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
  synchronized void deleteUnreachable() throws IOException {
    if (closed) {
      return;
    }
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

  /** Measures the files that have no hard link outside this directory. */
  HistorySize size() throws IOException {
    List<List<Inode>> snapshots = new ArrayList<>();
    for (BaseSnapshot base : bases.values()) {
      try {
        snapshots.add(inodes(pathOf(base)));
      } catch (NoSuchFileException e) {
        bases.remove(base.index(), base);
      }
    }
    Map<Inode, Long> links =
        Stream.concat(
                inodes(path.resolve("log")).stream(), snapshots.stream().flatMap(List::stream))
            .collect(Collectors.groupingBy(inode -> inode, Collectors.counting()));
    ToLongFunction<Collection<Inode>> exclusive =
        inodes ->
            inodes.stream()
                .filter(one -> links.get(one) == one.links)
                .mapToLong(Inode::bytes)
                .sum();
    return new HistorySize(
        exclusive.applyAsLong(links.keySet()),
        snapshots.stream().mapToLong(exclusive).max().orElse(0));
  }

  private record Inode(long number, int links, long bytes) {}

  private static List<Inode> inodes(Path directory) throws IOException {
    List<Inode> inodes = new ArrayList<>();
    for (Path file : list(directory)) {
      Map<String, Object> stat = Files.readAttributes(file, "unix:ino,nlink,size");
      inodes.add(
          new Inode((Long) stat.get("ino"), (Integer) stat.get("nlink"), (Long) stat.get("size")));
    }
    return inodes;
  }
}
