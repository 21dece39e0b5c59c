package io.raftwood.raft.jraft.log;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryDecoder;
import com.alipay.sofa.jraft.entity.codec.LogEntryEncoder;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.google.protobuf.CodedInputStream;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.Durations;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.jraft.patch.LargeEntries;
import io.raftwood.raft.jraft.patch.TruncationRaces;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.log.DamagedLogException;
import io.raftwood.storage.log.HistorySegments;
import io.raftwood.storage.log.LogItem;
import io.raftwood.storage.log.SegmentedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JRaft's log storage, on a {@link SegmentedLog}. JRaft takes {@code false} and 0 for an error,
 * after which its node does nothing any more and ours ends.
 *
 * <p>The newest entry is remembered, see {@link NewestEntry}.
 */
public final class DurableLogStorage implements LogStorage {
  private static final Logger LOG = LoggerFactory.getLogger(DurableLogStorage.class);

  /** Enough for the codec's header, and the type and term that its encoder writes first. */
  private static final int HEAD_BYTES = 32;

  private final NewestEntry memo = new NewestEntry();
  private final TruncationRaces cuts = new TruncationRaces();
  private final Durations syncs = new Durations();
  private final Path path;
  private final Consumer<StorageException> onUnreadable;
  private final BooleanSupplier scarce;
  private final boolean sync;
  private LogEntryEncoder encoder;
  private LogEntryDecoder decoder;
  private volatile SegmentedLog log;
  private volatile String damage;
  private Optional<HistorySegments> history = Optional.empty();

  private volatile DiskWatch disk = new DiskWatch();

  /** Present while {@link #getEntry} gives placeholders. */
  private volatile Optional<Consumer<List<LogEntry>>> onWritten = Optional.empty();

  /** For a replica that does not run. */
  public DurableLogStorage(String path, RaftOptions raftOptions) {
    this(path, raftOptions, unreadable -> {}, () -> false);
  }

  /**
   * Passes the failures of {@link #getEntry} to {@code onUnreadable}, since JRaft would ignore
   * them. Segment files are not kept for reuse while disk space is {@code scarce}.
   */
  public DurableLogStorage(
      String path,
      RaftOptions raftOptions,
      Consumer<StorageException> onUnreadable,
      BooleanSupplier scarce) {
    this.scarce = scarce;
    this.path = Path.of(path);
    this.onUnreadable = onUnreadable;
    sync = raftOptions.isSync();
  }

  /**
   * For a running replica: from now on {@link #getEntry} gives {@linkplain LargeEntries
   * placeholders}, and {@code written} is told of entries once they are on the disk.
   */
  public void serve(Consumer<List<LogEntry>> written) {
    onWritten = Optional.of(written);
  }

  /** Has {@code watch} time the appends. */
  public void timeBy(DiskWatch watch) {
    disk = watch;
  }

  /** Before {@link #init}: segments that the log gives up go to {@code target}. */
  public void retainIn(HistorySegments target) {
    history = Optional.of(target);
  }

  /** The open log, for readers of its archive. */
  public SegmentedLog segments() {
    return log;
  }

  /** The last log index on stable storage. */
  public long durableIndex() {
    return log.last();
  }

  /** The lock under which the log is truncated. */
  public TruncationRaces cuts() {
    return cuts;
  }

  /** How long appending took, the sync included. */
  public Durations syncs() {
    return syncs;
  }

  /** The damage that kept the log from opening, if any. */
  public Optional<String> damage() {
    return Optional.ofNullable(damage);
  }

  @Override
  public boolean init(LogStorageOptions options) {
    encoder = options.getLogEntryCodecFactory().encoder();
    decoder = options.getLogEntryCodecFactory().decoder();
    try {
      log = SegmentedLog.open(path, sync);
      history.ifPresent(log::retainIn);
      loadConfigurations(options.getConfigurationManager());
      return true;
    } catch (DamagedLogException e) {
      damage =
          "the Raft log is damaged: "
              + e.getMessage()
              + ": wipe the node, and it rejoins as a replacement";
      LOG.error("{}", damage);
    } catch (IOException | StorageException e) {
      LOG.error("cannot open the Raft log in {}", path, e);
    }
    return false;
  }

  private void loadConfigurations(ConfigurationManager configurations) {
    for (long index : log.marked()) {
      LogEntry entry = getEntry(index);
      ConfigurationEntry configuration = new ConfigurationEntry();
      configuration.setId(entry.getId().copy());
      configuration.setConf(new Configuration(entry.getPeers(), entry.getLearners()));
      if (entry.getOldPeers() != null) {
        configuration.setOldConf(new Configuration(entry.getOldPeers(), entry.getOldLearners()));
      }
      configurations.add(configuration);
    }
  }

  @Override
  public long getFirstLogIndex() {
    return log.first();
  }

  @Override
  public long getLastLogIndex() {
    return log.last();
  }

  @Override
  public LogEntry getEntry(long index) {
    LogEntry kept = memo.find(index);
    if (kept != null) {
      return kept;
    }
    long moment = memo.moment();
    Optional<LogEntry> read = placeholder(index).or(() -> load(index));
    read.ifPresent(entry -> memo.keep(entry, moment));
    return read.orElse(null);
  }

  /** The entry at {@code index} with its data, however large. */
  public Optional<LogEntry> load(long index) {
    return reporting(() -> log.read(index)).map(decoder::decode);
  }

  private Optional<LogEntry> placeholder(long index) {
    return onWritten
        .flatMap(
            serving -> reporting(() -> log.head(index, ProposalSettings.ENTRY_BYTES, HEAD_BYTES)))
        .map(head -> LargeEntries.placeholder(new LogId(index, term(head.bytes())), head.length()));
  }

  private long term(byte[] head) {
    int start = LogEntryV2CodecFactory.HEADER_SIZE;
    CodedInputStream fields = CodedInputStream.newInstance(head, start, head.length - start);
    return reporting(() -> {
      try {
        fields.skipField(fields.readTag());
        fields.readTag();
        return fields.readInt64();
      } catch (IOException e) {
        throw new StorageException("the head of an entry in " + path + " is damaged", e);
      }
    });
  }

  private <T> T reporting(Supplier<T> read) {
    try {
      return read.get();
    } catch (StorageException e) {
      onUnreadable.accept(e);
      throw e;
    }
  }

  @Override
  @SuppressWarnings("deprecation") // JRaft still asks
  public long getTerm(long index) {
    LogEntry entry = getEntry(index);
    return entry == null ? 0 : entry.getId().getTerm();
  }

  @Override
  public boolean appendEntry(LogEntry entry) {
    return appendEntries(List.of(entry)) == 1;
  }

  @Override
  public int appendEntries(List<LogEntry> entries) {
    List<LogItem> items = new ArrayList<>(entries.size());
    for (LogEntry entry : entries) {
      items.add(item(entry, encoder));
    }
    if (entries.isEmpty()) {
      return 0;
    }
    long began = System.nanoTime();
    long index = entries.get(0).getId().getIndex();
    long bytes = items.stream().mapToLong(item -> item.content().length).sum();
    boolean done = disk.time(bytes, () -> done("append to", () -> log.append(index, items)));
    syncs.add(System.nanoTime() - began);
    if (!done) {
      return 0;
    }
    LogEntry newest = entries.getLast();
    memo.appended(onWritten.isPresent() ? LargeEntries.shown(newest) : newest);
    onWritten.ifPresent(written -> written.accept(entries));
    return entries.size();
  }

  /** Configurations are marked: JRaft wants them all at a start. */
  static LogItem item(LogEntry entry, LogEntryEncoder encoder) {
    boolean configuration = entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION;
    return new LogItem(configuration, encoder.encode(entry));
  }

  @Override
  public boolean truncatePrefix(long firstIndexKept) {
    return changed(() -> {
      log.cutBefore(firstIndexKept);
      if (scarce.getAsBoolean()) {
        log.deleteFreeFiles();
      }
    });
  }

  @Override
  public boolean truncateSuffix(long lastIndexKept) {
    return changed(() -> log.cutAfter(lastIndexKept));
  }

  @Override
  public boolean reset(long nextLogIndex) {
    return changed(() -> log.startAt(nextLogIndex));
  }

  @Override
  public void shutdown() {
    done("close", log::close);
    memo.forget();
  }

  private interface Change {
    void run() throws IOException;
  }

  private boolean changed(Change change) {
    boolean done = cuts.cutting(() -> done("cut", change));
    memo.forget();
    return done;
  }

  private boolean done(String what, Change change) {
    try {
      change.run();
      return true;
    } catch (IOException | IllegalArgumentException e) {
      LOG.error("cannot {} the Raft log in {}", what, path, e);
      return false;
    }
  }
}
