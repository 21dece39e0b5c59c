package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.core.NodeMetrics;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogManagerOptions;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import io.raftwood.fixtures.Await;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;

/** JRaft's log manager over a log that a test can stop in the middle of something. */
final class LogFixture implements AutoCloseable {
  static final int MEMORY_BYTES = 1000;

  final TruncationRaces cuts = new TruncationRaces();
  final LogManagerImpl plain = new LogManagerImpl();
  final PatchedLog mended = new PatchedLog(plain, cuts);

  /** What the node was told of errors. */
  final List<Object> errors = new CopyOnWriteArrayList<>();

  private final Storage storage = new Storage();
  volatile LongConsumer beforeRead = index -> {};
  volatile Runnable beforeCut = () -> {};

  LogFixture() {
    RaftOptions raft = new RaftOptions();
    raft.setMaxLogsInMemoryBytes(MEMORY_BYTES);
    LogManagerOptions options = new LogManagerOptions();
    options.setGroupId("data-0");
    options.setRaftOptions(raft);
    options.setNodeMetrics(new NodeMetrics(false));
    options.setConfigurationManager(new ConfigurationManager());
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    options.setLogStorage(storage);
    options.setFsmCaller(
        (FSMCaller)
            Proxy.newProxyInstance(
                LogFixture.class.getClassLoader(),
                new Class<?>[] {FSMCaller.class},
                (proxy, method, arguments) ->
                    method.getName().equals("onError") && told(arguments)));
    plain.init(options);
  }

  private boolean told(Object... arguments) {
    return errors.add(arguments[0]);
  }

  /** As a leader's append: the first of {@code texts} gets {@code index}. */
  CompletableFuture<Status> append(long index, long term, String... texts) {
    List<LogEntry> entries = new ArrayList<>();
    for (int i = 0; i < texts.length; i++) {
      LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
      entry.setId(new LogId(index + i, term));
      entry.setData(ByteBuffer.wrap(texts[i].getBytes(StandardCharsets.UTF_8)));
      entries.add(entry);
    }
    CompletableFuture<Status> written = new CompletableFuture<>();
    mended.appendEntries(
        entries,
        new LogManager.StableClosure() {
          @Override
          public void run(Status status) {
            written.complete(status);
          }
        });
    return written;
  }

  /** An append is answered before the log manager takes note of what is written. */
  void awaitWritten(long index) {
    PrivateField<LogId> written = new PrivateField<>(LogManagerImpl.class, "diskId");
    Await.until(
        Duration.ofSeconds(10), () -> "not written", () -> written.of(plain).getIndex() == index);
  }

  /** The disk has forgotten an entry. */
  void lose(long index) {
    storage.entries.remove(index);
  }

  void snapshot(long index, long term) {
    mended.setSnapshot(
        SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(term).build());
  }

  static String text(LogEntry entry) {
    return StandardCharsets.UTF_8.decode(entry.getData().duplicate()).toString();
  }

  @Override
  public void close() throws InterruptedException {
    plain.shutdown();
    plain.join();
  }

  /** A log in memory. */
  private final class Storage implements LogStorage {
    private final ConcurrentSkipListMap<Long, LogEntry> entries = new ConcurrentSkipListMap<>();

    @Override
    public boolean init(LogStorageOptions options) {
      return true;
    }

    @Override
    public void shutdown() {
      entries.clear();
    }

    @Override
    public long getFirstLogIndex() {
      return entries.isEmpty() ? 1 : entries.firstKey();
    }

    @Override
    public long getLastLogIndex() {
      return entries.isEmpty() ? 0 : entries.lastKey();
    }

    @Override
    public LogEntry getEntry(long index) {
      beforeRead.accept(index);
      return entries.get(index);
    }

    @Override
    @SuppressWarnings("deprecation") // JRaft's interface still has it
    public long getTerm(long index) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
      return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> appended) {
      appended.forEach(entry -> entries.put(entry.getId().getIndex(), entry));
      return appended.size();
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
      beforeCut.run();
      return cuts.cutting(() -> cut(() -> entries.headMap(firstIndexKept).clear()));
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
      beforeCut.run();
      return cuts.cutting(() -> cut(() -> entries.tailMap(lastIndexKept, false).clear()));
    }

    @Override
    public boolean reset(long nextLogIndex) {
      return cuts.cutting(() -> cut(entries::clear));
    }

    private boolean cut(Runnable change) {
      change.run();
      return true;
    }
  }
}
