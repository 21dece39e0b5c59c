package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.LogManagerOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;

/**
 * JRaft 1.4.1 has no way to give a node another log manager: this one takes the place of its own,
 * does all by it, and covers defects by {@link TruncationRaces}, {@link UnappliedEntries}, {@link
 * AppliedTerms}, {@link RetainedLog}, {@link EntriesInSnapshot}, {@link LargeEntries} and {@link
 * LogShare}.
 */
public final class PatchedLog implements LogManager {
  private static final PrivateField<LogManager> LOG =
      new PrivateField<>(NodeImpl.class, "logManager");

  private final LogManagerImpl log;
  private final TruncationRaces cuts;
  private final UnappliedEntries unapplied;
  private final AppliedTerms terms;
  private final RetainedLog retained;
  private final AtomicBoolean open = new AtomicBoolean();

  /** {@code cuts} is the lock under which the log's storage truncates. */
  PatchedLog(LogManagerImpl log, TruncationRaces cuts) {
    this.log = log;
    this.cuts = cuts;
    unapplied = new UnappliedEntries(log);
    terms = new AppliedTerms(log);
    retained = new RetainedLog(log);
  }

  /**
   * Mends the log of {@code node}: to be called when its log has been opened and nothing else has
   * begun to use it, which is when the node asks for the storage of its term and vote.
   */
  public static PatchedLog mend(NodeImpl node, TruncationRaces cuts) {
    PatchedLog mended = new PatchedLog((LogManagerImpl) LOG.of(node), cuts);
    LOG.set(node, mended);
    mended.open.set(true);
    LogShare.opened();
    return mended;
  }

  /** The entries up to {@code newest} are on the disk. */
  public void written(LogId newest) {
    unapplied.dropExcess(newest);
  }

  /** The entry at {@code index} with its data, from memory or else from {@code storage}. */
  public Optional<LogEntry> load(long index, LongFunction<Optional<LogEntry>> storage) {
    return Optional.ofNullable(cuts.reading(() -> log.getEntry(index)))
        .flatMap(entry ->
            LargeEntries.hiddenBytes(entry.getData()) > 0
                ? storage.apply(index)
                : Optional.of(entry));
  }

  /** What defers the compaction of the log of {@code node}, which has been mended. */
  public static RetainedLog retained(NodeImpl node) {
    return ((PatchedLog) LOG.of(node)).retained;
  }

  /** What a leader sends to {@code node}, without what its snapshot holds. */
  static AppendEntriesRequest unknown(NodeImpl node, AppendEntriesRequest request) {
    return LOG.of(node) instanceof PatchedLog log ? log.unknown(request) : request;
  }

  AppendEntriesRequest unknown(AppendEntriesRequest request) {
    LogId newest = retained.known();
    return request.getPrevLogIndex() < newest.getIndex() && getTerm(request.getPrevLogIndex()) == 0
        ? EntriesInSnapshot.skipped(request, newest)
        : request;
  }

  @Override
  public LogEntry getEntry(long index) {
    LogEntry entry = cuts.reading(() -> log.getEntry(index));
    if (entry == null) {
      return null;
    }
    LogEntry shown = LargeEntries.shown(entry);
    LargeEntries.endMessage(LargeEntries.hiddenBytes(shown.getData()) > 0);
    return shown;
  }

  @Override
  public boolean hasAvailableCapacityToAppendEntries(int required) {
    if (log.hasAvailableCapacityToAppendEntries(required)) {
      return true;
    }
    unapplied.dropWritten();
    return log.hasAvailableCapacityToAppendEntries(required);
  }

  @Override
  public boolean init(LogManagerOptions options) {
    return log.init(options);
  }

  @Override
  public void shutdown() {
    if (open.getAndSet(false)) {
      LogShare.closed();
    }
    log.shutdown();
  }

  @Override
  public void join() throws InterruptedException {
    log.join();
  }

  @Override
  public void addLastLogIndexListener(LastLogIndexListener listener) {
    log.addLastLogIndexListener(listener);
  }

  @Override
  public void removeLastLogIndexListener(LastLogIndexListener listener) {
    log.removeLastLogIndexListener(listener);
  }

  @Override
  public void appendEntries(List<LogEntry> entries, StableClosure done) {
    log.appendEntries(entries, done);
  }

  @Override
  public void setSnapshot(SnapshotMeta meta) {
    retained.setSnapshot(meta);
  }

  @Override
  public void clearBufferedLogs() {
    retained.clearBufferedLogs();
  }

  @Override
  public long getTerm(long index) {
    return terms.term(index);
  }

  @Override
  public long getFirstLogIndex() {
    return log.getFirstLogIndex();
  }

  @Override
  public long getLastLogIndex() {
    return log.getLastLogIndex();
  }

  @Override
  public long getLastLogIndex(boolean flushed) {
    return log.getLastLogIndex(flushed);
  }

  @Override
  public LogId getLastLogId(boolean flushed) {
    return log.getLastLogId(flushed);
  }

  @Override
  public ConfigurationEntry getConfiguration(long index) {
    return log.getConfiguration(index);
  }

  @Override
  public ConfigurationEntry checkAndSetConfiguration(ConfigurationEntry current) {
    return log.checkAndSetConfiguration(current);
  }

  @Override
  public long wait(long expectedLastLogIndex, NewLogCallback callback, Object argument) {
    return log.wait(expectedLastLogIndex, callback, argument);
  }

  @Override
  public boolean removeWaiter(long id) {
    return log.removeWaiter(id);
  }

  @Override
  public void setAppliedId(LogId applied) {
    log.setAppliedId(applied);
    terms.applied(applied.getIndex());
  }

  @Override
  public Status checkConsistency() {
    return log.checkConsistency();
  }

  @Override
  public void describe(Printer out) {
    log.describe(out);
  }
}
