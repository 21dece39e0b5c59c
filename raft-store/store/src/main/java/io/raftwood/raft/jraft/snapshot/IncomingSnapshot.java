package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.util.Utils;
import io.raftwood.raft.CopyProgress;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** The rate limit and progress that a replica's snapshot downloads share. Thread-safe. */
public final class IncomingSnapshot {
  private final RateLimiter limiter;
  private final long bytesPerSecond;
  private final AtomicLong receivedBytes = new AtomicLong();
  private final AtomicLong verifiedIndex = new AtomicLong();
  private final AtomicReference<SnapshotReader> unloaded = new AtomicReference<>();
  private volatile Optional<CopyProgress> progress = Optional.empty();

  /** The node's replicas share {@code limiter}. */
  public IncomingSnapshot(RateLimiter limiter, long bytesPerSecond) {
    this.limiter = limiter;
    this.bytesPerSecond = bytesPerSecond;
  }

  /** The progress of the running download, if any. */
  public Optional<CopyProgress> progress() {
    return progress;
  }

  /** Bytes of files that have come over the network since the replica started. */
  public long receivedBytes() {
    return receivedBytes.get();
  }

  long bytesPerSecond() {
    return bytesPerSecond;
  }

  /** Nanoseconds to wait before {@code bytes} are requested. */
  long reserve(int bytes) {
    return limiter.reserve(bytes, bytesPerSecond);
  }

  Semaphore windows() {
    return limiter.windows;
  }

  void received(int bytes) {
    receivedBytes.addAndGet(bytes);
  }

  void advanced(long doneBytes, long totalBytes) {
    progress = Optional.of(new CopyProgress(doneBytes, totalBytes - doneBytes));
  }

  void ended() {
    progress = Optional.empty();
  }

  /** All files of the stored snapshot at {@code index} were verified just now; 0 = of none. */
  void verified(long index) {
    verifiedIndex.set(index);
  }

  /** Whether {@link #verified} was called with {@code index}; true only once. */
  boolean takeVerified(long index) {
    return verifiedIndex.getAndSet(0) == index;
  }

  /** Notes that JRaft gets {@code reader} to load the copy. */
  SnapshotReader opened(SnapshotReader reader) {
    unloaded.set(reader);
    return reader;
  }

  /** JRaft never closes the reader of a copy, whose files would then stay until a restart. */
  void loaded(SnapshotReader reader) {
    if (unloaded.compareAndSet(reader, null)) {
      Utils.closeQuietly(reader);
    }
  }
}
