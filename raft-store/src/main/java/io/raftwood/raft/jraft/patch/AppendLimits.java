package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.option.RaftOptions;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the entries that are under way to followers by their bytes: JRaft 1.4.1 counts messages
 * only, and each holds a copy of its entries until it is answered. Thread-safe.
 */
public final class AppendLimits extends RaftOptions {
  /**
   * With more than this under way, or than its {@link LogShare}, each follower is sent one more
   * message at most.
   */
  static final long BYTES_MAX = 16L << 20;

  /** Slower networks are not waited for. */
  private static final long BYTES_PER_MILLI = 1000;

  private final AtomicLong bytesUnderWay = new AtomicLong();

  /** JRaft asks anew before each message. */
  @Override
  public int getMaxReplicatorInflightMsgs() {
    return bytesUnderWay.get() > Math.min(BYTES_MAX, LogShare.bytes())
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
   * @return how many milliseconds more than a small message they may take, with what is before them
   */
  public long sending(long bytes) {
    return bytesUnderWay.addAndGet(bytes) / BYTES_PER_MILLI;
  }

  /** They were answered, or given up. */
  public void sent(long bytes) {
    bytesUnderWay.addAndGet(-bytes);
  }
}
