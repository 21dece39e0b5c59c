package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.util.ThreadId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the entries that are in flight to followers by their bytes: JRaft 1.4.1 counts messages
 * only, and each holds a copy of its entries until its reply. Thread-safe.
 */
public final class AppendLimits extends RaftOptions {
  /**
   * Above this many bytes in flight, or the {@link LogShare}, a follower gets one message at a
   * time.
   */
  static final long BYTES_MAX = 16L << 20;

  /** The slowest network rate that timeouts allow for. */
  private static final long BYTES_PER_MILLI = 1000;

  /** Of all groups, which share the network. */
  private static final AtomicLong ALL_BYTES = new AtomicLong();

  private static final PrivateField<RaftOptions> OPTIONS =
      new PrivateField<>(Replicator.class, "raftOptions");

  private final AtomicLong bytesInFlight = new AtomicLong();
  private final AtomicLong allBytes;
  private final int shareDivisor;

  /** The limits that the voters of a group share. */
  public AppendLimits() {
    this(ALL_BYTES, 1);
  }

  private AppendLimits(AtomicLong allBytes, int shareDivisor) {
    this.allBytes = allBytes;
    this.shareDivisor = shareDivisor;
  }

  /**
   * Half as much again, for the group's standbys: their backlog neither throttles the voters nor
   * excuses a slow link to one.
   */
  public AppendLimits forStandbys() {
    AppendLimits limits = new AppendLimits(new AtomicLong(), 2);
    limits.setMaxReplicatorInflightMsgs(super.getMaxReplicatorInflightMsgs());
    return limits;
  }

  /** Has {@code replicator} ask these limits; JRaft gives all of a group the same options. */
  public void govern(ThreadId replicator) {
    OPTIONS.set(replicator.getData(), this);
  }

  /** JRaft asks anew before each message. */
  @Override
  public int getMaxReplicatorInflightMsgs() {
    return bytesInFlight.get() > Math.min(BYTES_MAX, LogShare.bytes()) / shareDivisor
        ? 1
        : super.getMaxReplicatorInflightMsgs();
  }

  /** JRaft asks when it begins a message. */
  @Override
  public int getMaxEntriesSize() {
    LargeEntries.endMessage(false);
    return super.getMaxEntriesSize();
  }

  /** JRaft asks before each entry of a message. Two followers have two messages each. */
  @Override
  public int getMaxBodySize() {
    return LargeEntries.isMessageEnded()
        ? 0
        : (int) Math.min(super.getMaxBodySize(), LogShare.bytes() / 4);
  }

  /**
   * Entries of so many bytes are about to be sent.
   *
   * @return how many milliseconds more than a small message they may take, given the bytes in
   *     flight
   */
  public long sending(long bytes) {
    allBytes.addAndGet(bytes);
    return bytesInFlight.addAndGet(bytes) / BYTES_PER_MILLI;
  }

  /** Entries of so many bytes got their reply, or failed. */
  public void sent(long bytes) {
    allBytes.addAndGet(-bytes);
    bytesInFlight.addAndGet(-bytes);
  }

  /** The time that the slowest network needs for this process' entries in flight. */
  public static Duration allowance() {
    return Duration.ofMillis(ALL_BYTES.get() / BYTES_PER_MILLI);
  }
}
