package io.raftwood.storage.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Log recovery: replays the frames of a log's files. Tells a torn end, which was never synced and
 * is cut off, from damage: a frame is synced before the next one is written, so behind a torn one
 * there is no whole one.
 *
 * <p>The log is what the newest segment and those numbered without a gap before it hold. Files that
 * were given up and not used again yet may be among them: then it begins earlier than it did.
 */
final class LogRecovery {
  private final LogEntries entries = new LogEntries();
  private long newest;

  LogEntries entries() {
    return entries;
  }

  /** The number of the newest segment; 0 if there is none. */
  long newest() {
    return newest;
  }

  /** Reads the log; returns the files that it does not need. */
  Collection<Path> read(List<Path> files) throws IOException {
    List<Path> unused = new ArrayList<>();
    TreeMap<Long, Path> found = new TreeMap<>();
    for (Path file : files) {
      // No header: a crash interrupted the file's creation, so nothing was synced there.
      Optional<SegmentHeader> header = header(file);
      header.ifPresent(known -> found.put(known.sequence(), file));
      if (header.isEmpty()) {
        unused.add(file);
      }
    }
    if (!found.isEmpty()) {
      newest = found.lastKey();
      long oldest = newest;
      while (found.containsKey(oldest - 1)) {
        oldest--;
      }
      for (Path file : found.tailMap(oldest).values()) {
        replay(file);
      }
      unused.addAll(found.headMap(oldest).values());
    }
    return unused;
  }

  private static Optional<SegmentHeader> header(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return SegmentHeader.decode(ByteBuffer.wrap(in.readNBytes(SegmentHeader.BYTES)));
    }
  }

  private void replay(Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    SegmentHeader header = SegmentHeader.decode(bytes).orElseThrow();
    if (entries.segments().isEmpty()) {
      entries.startAt(header.next());
    } else if (header.next() != entries.last() + 1) {
      throw new DamagedLogException(
          file
              + " continues after entry "
              + (header.next() - 1)
              + ", but "
              + entries.last()
              + " is before it");
    }
    Segment segment = new Segment(file, header);
    entries.segments().add(segment);
    int position = SegmentHeader.BYTES;
    Optional<Frame> frame = Frame.following(bytes, header.salt(), position);
    while (frame.isPresent()) {
      play(file, bytes, frame.get());
      position = Frame.aligned(frame.get().end());
      frame = Frame.following(bytes, header.salt(), position);
    }
    int behind = Frame.next(bytes, header.salt(), position);
    if (behind >= 0) {
      throw new DamagedLogException(
          file + " is damaged at byte " + position + ", and continues at byte " + behind);
    }
    segment.endAt(position);
  }

  private void play(Path file, ByteBuffer bytes, Frame frame) {
    switch (frame.kind()) {
      case CUT -> entries.cutAfter(frame.index());
      case START -> entries.startAt(frame.index());
      default -> {
        if (frame.index() != entries.last() + 1) {
          throw new DamagedLogException(
              file + ": entry " + frame.index() + " is behind " + entries.last());
        }
        frame.entries(bytes, entries::add);
      }
    }
  }
}
