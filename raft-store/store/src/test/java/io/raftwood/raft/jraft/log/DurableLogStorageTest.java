package io.raftwood.raft.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import io.raftwood.storage.StorageException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What JRaft asks of a log; what the log remembers is what it holds. */
class DurableLogStorageTest {
  @TempDir Path directory;

  private final List<StorageException> unreadable = new ArrayList<>();
  private DurableLogStorage log;
  private boolean scarce;

  @BeforeEach
  void openWithThreeEntries() {
    open(List.of(entry(1, 1, "a"), entry(2, 1, "b"), entry(3, 1, "c")));
  }

  private void open(List<LogEntry> entries) {
    log =
        new DurableLogStorage(
            directory.resolve("log").toString(), new RaftOptions(), unreadable::add, () -> scarce);
    LogStorageOptions options = new LogStorageOptions();
    options.setGroupId("data-0");
    options.setConfigurationManager(new ConfigurationManager());
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    assertThat(log.init(options)).isTrue();
    log.appendEntries(entries);
  }

  @AfterEach
  void close() {
    log.shutdown();
  }

  @Test
  void theNewestEntryIsRemembered() {
    LogEntry newest = log.getEntry(3);
    assertThat(log.getEntry(3)).isSameAs(newest);
    assertThat(text(newest)).isEqualTo("c");
    assertThat(text(log.getEntry(1))).isEqualTo("a");
    assertThat(log.getEntry(3)).as("an older one does not take its place").isSameAs(newest);
    log.appendEntries(List.of(entry(4, 1, "d"), entry(5, 2, "e")));
    assertThat(log.getEntry(5)).isSameAs(log.getEntry(5));
    assertThat(log.getTerm(5)).isEqualTo(2);
    assertThat(text(log.getEntry(4))).isEqualTo("d");
  }

  @Test
  void afterAStartTheNewestEntryIsReadFromTheDiskOnce() {
    log.shutdown();
    open(List.of());
    LogEntry newest = log.getEntry(3);
    assertThat(log.getEntry(3)).isSameAs(newest);
    assertThat(text(newest)).isEqualTo("c");
  }

  @Test
  void anEntryThatWasCutOffAndReplacedIsNotRemembered() {
    assertThat(log.getTerm(3)).isEqualTo(1);
    log.truncateSuffix(2);
    assertThat(log.getEntry(3)).isNull();
    log.appendEntry(entry(3, 2, "other"));
    assertThat(log.getTerm(3)).isEqualTo(2);
    assertThat(text(log.getEntry(3))).isEqualTo("other");
    assertThat(log.durableIndex()).isEqualTo(3);
  }

  @Test
  void whatWasTruncatedFromTheFrontOrResetIsNotRemembered() {
    assertThat(log.getEntry(3)).isNotNull();
    log.truncatePrefix(4);
    assertThat(log.getEntry(3)).isNull();
    log.appendEntry(entry(4, 1, "d"));
    assertThat(log.getEntry(4)).isNotNull();
    log.reset(10);
    assertThat(log.getEntry(4)).isNull();
  }

  @Test
  void whereRoomIsScarceNoFilesAreKeptForLater() throws IOException {
    String large = "x".repeat(5 << 20);
    log.appendEntries(List.of(entry(4, 1, large)));
    log.appendEntries(List.of(entry(5, 1, large)));
    log.appendEntries(List.of(entry(6, 1, large)));
    log.truncatePrefix(6);
    assertThat(files()).isEqualTo(3);
    scarce = true;
    log.truncatePrefix(6);
    assertThat(files()).isEqualTo(1);
    assertThat(text(log.getEntry(6))).isEqualTo(large);
  }

  private long files() throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("log"))) {
      return files.count();
    }
  }

  @Test
  void whatWasReadBeforeAChangeIsNotKeptAfterIt() {
    NewestEntry memo = new NewestEntry();
    long moment = memo.moment();
    memo.forget();
    memo.keep(entry(5, 1, "old"), moment);
    assertThat(memo.find(5)).isNull();
  }

  @Test
  void anEntryThatWasDamagedSinceItWasWrittenIsReportedAndNotRead() throws IOException {
    log.appendEntries(List.of(entry(4, 1, "struck"), entry(5, 1, "e")));
    Path segment = directory.resolve("log").resolve("0000000001.seg");
    int at = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf("struck");
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.seek(at);
      file.write('S');
    }
    assertThatThrownBy(() -> log.getEntry(4))
        .isInstanceOf(StorageException.class)
        .rootCause()
        .hasMessageStartingWith(segment + " is damaged at byte ");
    assertThat(unreadable).hasSize(1);
    assertThat(text(log.getEntry(3))).isEqualTo("c");
  }

  private static LogEntry entry(long index, long term, String data) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    entry.setId(new LogId(index, term));
    entry.setData(ByteBuffer.wrap(data.getBytes(StandardCharsets.UTF_8)));
    entry.setChecksum(entry.checksum());
    return entry;
  }

  private static String text(LogEntry entry) {
    return StandardCharsets.UTF_8.decode(entry.getData().duplicate()).toString();
  }
}
