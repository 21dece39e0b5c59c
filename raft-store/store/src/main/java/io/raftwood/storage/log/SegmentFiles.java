package io.raftwood.storage.log;

import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of a log's directory: those that the log no longer needs are used again, since a file
 * that has its blocks is synced faster.
 */
final class SegmentFiles {
  static final String SUFFIX = ".seg";

  /** Exceeds what one snapshot frees: new files would have to be filled with zeros again. */
  private static final int FREE_MAX = 24;

  private final Path directory;
  private final Deque<Path> free = new ArrayDeque<>();
  private final SecureRandom random = new SecureRandom();
  private long newest;

  SegmentFiles(Path directory) {
    this.directory = directory;
  }

  /** All files, in the order in which they were created. */
  List<Path> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      List<Path> segments =
          files.filter(file -> file.toString().endsWith(SUFFIX)).sorted().toList();
      if (!segments.isEmpty()) {
        String name = segments.getLast().getFileName().toString();
        newest = Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
      }
      return segments;
    }
  }

  /** A segment with a new header, in a file that was free or is new. */
  Segment begin(long sequence, long next) throws IOException {
    Path file = free.poll();
    if (file == null) {
      file = directory.resolve(String.format("%010d%s", ++newest, SUFFIX));
      Files.createFile(file);
      DurableFiles.sync(directory);
    }
    Segment segment = new Segment(file, new SegmentHeader(sequence, next, random.nextLong()));
    segment.begin();
    return segment;
  }

  /** Deletes the files kept for reuse: when disk space is short, it matters more than speed. */
  void deleteFree() throws IOException {
    while (!free.isEmpty()) {
      Files.delete(free.poll());
    }
  }

  /** Takes a file that the log does not need, and nobody has open. */
  void release(Path file) throws IOException {
    if (free.size() < FREE_MAX) {
      free.add(file);
    } else {
      Files.delete(file);
    }
  }
}
