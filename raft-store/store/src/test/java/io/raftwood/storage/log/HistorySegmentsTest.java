package io.raftwood.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistorySegmentsTest {
  @TempDir Path directory;
  private final Random random = new Random(Seeds.chosen());
  private final List<Integer> written = new ArrayList<>();
  private HistorySegments history;

  private SegmentedLog open() throws IOException {
    SegmentedLog log = SegmentedLog.open(directory.resolve("log"), false);
    history = new HistorySegments(directory.resolve("history"));
    log.retainIn(history);
    return log;
  }

  private void append(SegmentedLog log, int entries, int bytes) throws IOException {
    for (int i = 0; i < entries; i++) {
      written.add(random.nextInt());
      byte[] content = ByteBuffer.allocate(bytes).putInt(written.getLast()).array();
      log.append(written.size(), List.of(new LogItem(false, content)));
    }
  }

  private static List<Integer> read(SegmentedLog log, long from) throws IOException {
    List<Integer> found = new ArrayList<>();
    while (from + found.size() <= log.last()) {
      try (SegmentReader segment = log.readFrom(from + found.size())) {
        long last = segment.scan();
        while (from + found.size() <= last) {
          found.add(ByteBuffer.wrap(segment.read(from + found.size())).getInt());
        }
      }
    }
    return found;
  }

  @Test
  void replacedEntriesNeverComeBackWhateverSegmentsTheySpan() throws IOException {
    for (int round = 0; round < 10; round++) {
      try (SegmentedLog log = open()) {
        int committed = written.size();
        append(log, 1 + random.nextInt(6), 3 << 20);
        int kept = committed + random.nextInt(2);
        log.cutAfter(kept);
        written.subList(kept, written.size()).clear();
        append(log, 1 + random.nextInt(3), round % 2 == 0 ? 20_000 : 3 << 20);
        log.cutBefore(log.last() + random.nextInt(2));

        assertThat(log.reachAfter(0)).isEqualTo(written.size());
        assertThat(read(log, 1)).isEqualTo(written);
      }
    }
  }

  @Test
  void aGapEndsTheReach() throws IOException {
    try (SegmentedLog log = open()) {
      append(log, 7, 3 << 20);
      log.cutBefore(3);
      history.setSuspended(true);
      log.cutBefore(5);
      history.setSuspended(false);
      log.cutBefore(7);
      assertThat(log.reachAfter(0)).isEqualTo(2);
      assertThatThrownBy(() -> read(log, 1)).hasMessage("entry 3 is no longer kept");

      history.deleteThrough(5);
      assertThat(log.reachAfter(0)).isZero();
      assertThat(read(log, 6)).isEqualTo(written.subList(5, 7));
    }
  }

  @Test
  void damageIsFoundInTheLastFrameToo() throws IOException {
    try (SegmentedLog log = open()) {
      append(log, 3, 3 << 20);
      log.cutBefore(3);
      Path file = history.followedBy(List.of()).get(0).file();
      byte[] bytes = Files.readAllBytes(file);
      bytes[5 << 20] ^= 1;
      Files.write(file, bytes);
      assertThatThrownBy(() -> read(log, 1)).hasMessage(file + " is damaged");
    }
  }
}
