package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import io.raftwood.raft.ProposalSettings;
import java.nio.ByteBuffer;

/**
 * JRaft 1.4.1 loads a whole entry to learn its term, copies it for each follower, and loads it
 * before the state machine is called: in every group at once, whatever the heap has. So in place of
 * a large entry it gets a placeholder, and whoever needs the data loads it once there is working
 * memory. A placeholder is never stored or sent.
 */
public final class LargeEntries {
  /** A marker and the length of the data: shorter than any entry. */
  public static final int PLACEHOLDER_BYTES = 1 + Integer.BYTES;

  /** No entry has this format. */
  private static final byte MARKER = 0;

  private static final ThreadLocal<Boolean> ENDS_MESSAGE = ThreadLocal.withInitial(() -> false);

  private LargeEntries() {}

  /** Whether {@code entry} has data that JRaft should not see. */
  public static boolean isLarge(LogEntry entry) {
    return entry.getData() != null && entry.getData().remaining() > ProposalSettings.ENTRY_BYTES;
  }

  /** Stands for the entry {@code id}, which has about {@code bytes} of data. */
  public static LogEntry placeholder(LogId id, int bytes) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    entry.setId(id);
    entry.setData(ByteBuffer.allocate(PLACEHOLDER_BYTES).put(MARKER).putInt(bytes).flip());
    return entry;
  }

  /** {@code entry}, or its placeholder if it is large. */
  public static LogEntry shown(LogEntry entry) {
    return isLarge(entry) ? placeholder(entry.getId(), entry.getData().remaining()) : entry;
  }

  /** The bytes that {@code data} stands for; 0 if it is no placeholder. */
  public static int hiddenBytes(ByteBuffer data) {
    return data != null
            && data.remaining() == PLACEHOLDER_BYTES
            && data.get(data.position()) == MARKER
        ? data.getInt(data.position() + 1)
        : 0;
  }

  /**
   * Says whether the message that this thread is filling has got a placeholder. JRaft counts only
   * its few bytes, and would add any number of them.
   */
  static void endMessage(boolean ended) {
    ENDS_MESSAGE.set(ended);
  }

  static boolean isMessageEnded() {
    return ENDS_MESSAGE.get();
  }
}
