package io.raftwood.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("compute")
class SegmentedLogTest {
  private static final int STEPS = 1500;

  @TempDir Path directory;

  @Test
  void tellsFromWhereOnItIsLargerThanALimit() throws IOException {
    try (SegmentedLog log = SegmentedLog.open(directory, false)) {
      for (int index = 1; index <= 40; index++) {
        log.append(index, List.of(new LogItem(false, new byte[1 << 20])));
      }

      assertThat(log.lastBeyond(50 << 20)).isZero();
      assertThat(log.lastBeyond(20 << 20)).isBetween(20L, 29L);
    }
  }

  /** A log beside a map, through cuts at both ends, restarts and torn last writes. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void holdsWhatAMapHoldsThroughCutsRestartsAndTornWrites(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Model model = new Model();
    SegmentedLog log = SegmentedLog.open(directory, false);
    for (int step = 0; step < STEPS; step++) {
      String what = "seed " + seed + ", step " + step;
      int action = random.nextInt(100);
      if (action < 70) {
        List<LogItem> items = items(random);
        log.append(model.last + 1, items);
        items.forEach(model::add);
      } else if (action < 78) {
        long kept = model.last - random.nextInt((int) Math.min(20, model.last - model.first + 2));
        log.cutAfter(kept);
        model.cutAfter(kept);
      } else if (action < 84) {
        long kept = model.first + random.nextInt((int) Math.min(300, model.last - model.first + 9));
        log.cutBefore(kept);
        model.cutBefore(kept);
      } else if (action < 85) {
        long next = 1 + random.nextLong(model.last + 50);
        log.startAt(next);
        model.startAt(next);
      } else if (action < 90) {
        log.close();
        if (random.nextBoolean()) {
          writeHalfAFrame(random);
        }
        log = SegmentedLog.open(directory, false);
        assertThat(log.first()).as(what).isLessThanOrEqualTo(model.first);
        log.cutBefore(model.first);
      }
      model.compare(log, what);
    }
    log.close();
  }

  @Test
  void filesThatAreNotNeededAreUsedAgain() throws IOException {
    try (SegmentedLog log = SegmentedLog.open(directory, false)) {
      for (int index = 1; index <= 300; index++) {
        log.append(index, List.of(new LogItem(false, new byte[1 << 20])));
        log.cutBefore(Math.max(1, index - 20));
      }
    }
    assertThat(segments()).hasSizeBetween(3, 5);
  }

  @Test
  void anEntryLargerThanASegmentHasOneForItself() throws IOException {
    byte[] large = new byte[33 << 20];
    large[large.length - 1] = 7;
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      log.append(1, List.of(new LogItem(false, new byte[10]), new LogItem(true, large)));
      log.append(3, List.of(new LogItem(false, new byte[10])));
    }
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      assertThat(log.read(2)).contains(large);
      assertThat(log.last()).isEqualTo(3);
      assertThat(log.marked()).containsExactly(2L);
    }
  }

  /** A client that knows the format must not get entries of its own making into the log. */
  @Test
  void aValueThatLooksLikeAFrameIsNone() throws IOException {
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      ByteBuffer forged = ByteBuffer.allocate(200);
      List<StoredItem> items = List.of(StoredItem.of(new LogItem(false, new byte[9])));
      Frame.pieces(0, Frame.Kind.ENTRIES, 2, 0, items).forEach(forged::put);
      forged.flip();
      byte[] content = new byte[3 + forged.limit()];
      forged.get(content, 3, forged.limit());
      log.append(1, List.of(new LogItem(false, content)));
    }
    tear(SegmentHeader.BYTES);
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      assertThat(log.last()).isZero();
    }
  }

  @Test
  void aMissingSegmentInTheMiddleLeavesWhatIsBehindIt() throws IOException {
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      for (int index = 1; index <= 30; index++) {
        log.append(index, List.of(new LogItem(false, new byte[1 << 20])));
      }
    }
    Files.delete(segments().get(1));
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      assertThat(log.first()).isBetween(10L, 20L);
      assertThat(log.last()).isEqualTo(30);
    }
  }

  @Test
  void damageBeforeWhatWasSyncedIsNoTornEnd() throws IOException {
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      log.append(1, List.of(new LogItem(false, new byte[100])));
      log.append(2, List.of(new LogItem(false, new byte[100])));
    }
    tear(SegmentHeader.BYTES);
    assertThatThrownBy(() -> SegmentedLog.open(directory, true))
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining("0000000001.seg is damaged at byte 80");
  }

  /** The second one does not fit into the page, and so is not right behind the first. */
  @Test
  void damageBeforeAFrameThatBeginsAPageIsNoTornEnd() throws IOException {
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      log.append(1, List.of(new LogItem(false, new byte[100])));
      log.append(2, List.of(new LogItem(false, new byte[4000])));
    }
    try (SegmentedLog log = SegmentedLog.open(directory, true)) {
      assertThat(log.last()).isEqualTo(2);
    }
    tear(SegmentHeader.BYTES);
    assertThatThrownBy(() -> SegmentedLog.open(directory, true))
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining("is damaged at byte 80, and continues at byte 4096");
  }

  private static List<LogItem> items(SplittableRandom random) {
    List<LogItem> items = new ArrayList<>();
    for (int i = random.nextInt(1, 6); i > 0; i--) {
      byte[] content = new byte[random.nextInt(20) == 0 ? random.nextInt(400_000) : i * 10];
      for (int at = 0; at < content.length; at += 7) {
        content[at] = (byte) random.nextInt();
      }
      items.add(new LogItem(random.nextInt(10) == 0, content));
    }
    return items;
  }

  /** What a power cut leaves of a write that was not synced: here, its first bytes. */
  private void writeHalfAFrame(SplittableRandom random) throws IOException {
    Path newest = null;
    SegmentHeader header = new SegmentHeader(0, 0, 0);
    for (Path file : segments()) {
      SegmentHeader other =
          SegmentHeader.decode(ByteBuffer.wrap(Files.readAllBytes(file))).orElseThrow();
      if (other.sequence() > header.sequence()) {
        newest = file;
        header = other;
      }
    }
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(newest));
    int end = SegmentHeader.BYTES;
    while (Frame.following(bytes, header.salt(), end).isPresent()) {
      end = Frame.aligned(Frame.following(bytes, header.salt(), end).orElseThrow().end());
    }
    List<StoredItem> items = items(random).stream().map(StoredItem::of).toList();
    int gap = Frame.gap(end, (int) Frame.size(items));
    ByteBuffer frame = ByteBuffer.allocate(4 << 20);
    Frame.pieces(header.salt(), Frame.Kind.ENTRIES, 1, gap, items).forEach(frame::put);
    frame.flip();
    byte[] half = new byte[random.nextInt(frame.limit() / 2)];
    frame.get(half);
    try (RandomAccessFile file = new RandomAccessFile(newest.toFile(), "rw")) {
      file.seek(end + gap);
      file.write(half);
    }
  }

  /** Damages the frame that begins at {@code position} of the first segment. */
  private void tear(int position) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(segments().get(0).toFile(), "rw")) {
      file.seek(position + Frame.HEADER_BYTES);
      file.write(0xee);
    }
    DurableFiles.sync(directory);
  }

  private List<Path> segments() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted(Comparator.naturalOrder()).toList();
    }
  }

  /** What a log should hold. */
  private static final class Model {
    private final TreeMap<Long, LogItem> entries = new TreeMap<>();
    private long first = 1;
    private long last;

    void add(LogItem item) {
      entries.put(++last, item);
    }

    void cutAfter(long kept) {
      entries.tailMap(kept, false).clear();
      last = kept;
    }

    void cutBefore(long kept) {
      entries.headMap(kept).clear();
      first = kept;
      last = Math.max(last, kept - 1);
    }

    void startAt(long next) {
      entries.clear();
      first = next;
      last = next - 1;
    }

    void compare(SegmentedLog log, String what) {
      assertThat(log.first()).as(what).isEqualTo(first);
      assertThat(log.last()).as(what).isEqualTo(last);
      assertThat(log.read(first - 1)).as(what).isEmpty();
      assertThat(log.read(last + 1)).as(what).isEmpty();
      for (Map.Entry<Long, LogItem> entry : entries.tailMap(last - 8).entrySet()) {
        assertThat(log.read(entry.getKey())).as(what).contains(entry.getValue().content());
      }
      for (Map.Entry<Long, LogItem> entry : entries.headMap(first + 3).entrySet()) {
        assertThat(log.read(entry.getKey())).as(what).contains(entry.getValue().content());
      }
      assertThat(log.marked())
          .as(what)
          .isEqualTo(
              entries.entrySet().stream()
                  .filter(entry -> entry.getValue().marked())
                  .map(Map.Entry::getKey)
                  .toList());
    }
  }
}
