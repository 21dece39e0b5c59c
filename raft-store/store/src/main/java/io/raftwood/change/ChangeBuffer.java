package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;

/** A buffer of encoded changes for one ring. Not thread-safe. */
final class ChangeBuffer {
  private static final int CAPACITY = 16 << 10;

  /**
   * Exceeded only if a commit removes thousands of very long names; its changes are then dropped.
   */
  private static final int BYTES_MAX = 32 << 20;

  /** The messages of a commit still fit after any number of events of keys. */
  private static final int BYTES_WITH_MESSAGES_MAX = BYTES_MAX + (14 << 20);

  /** A buffer that has grown beyond this, as in a restore, is released. */
  private static final int KEPT_CAPACITY_MAX = 128 << 10;

  /** The {@link #mark} when there are too many already. */
  private static final int TOO_MANY = -1;

  private final Set<EventName> omitted = EnumSet.noneOf(EventName.class);

  /** The {@link #mark} when the first event was omitted. */
  private int omittedAt;

  private ByteBuffer buffer = ByteBuffer.allocate(0);
  private int length;
  private long revision;
  private int number;
  private long timeMillis;
  private boolean tooMany;

  void begin(long commandRevision, long clockMillis) {
    revision = commandRevision;
    number = 0;
    timeMillis = clockMillis;
  }

  /** Adds an event of a key, or only notes its name if there are too many. */
  void add(EventName name, ChangeLayout.Content content) {
    if (length <= BYTES_MAX - content.length()) {
      add(ChangeType.PUT, content);
    } else {
      omittedAt = omitted.isEmpty() ? length : omittedAt;
      omitted.add(name);
      number++;
    }
  }

  void add(ChangeType type, ChangeLayout.Content content) {
    int more = content.length();
    boolean message = content.what().kind() == ChangeKind.MESSAGE;
    tooMany |= length > (message ? BYTES_WITH_MESSAGES_MAX : BYTES_MAX) - more;
    if (tooMany) {
      return;
    }
    if (buffer.capacity() - length < more) {
      int doubled = Math.min(BYTES_MAX, Math.max(CAPACITY, 2 * buffer.capacity()));
      int capacity = Math.max(doubled, length + more + Math.max(CAPACITY, length / 16));
      MemoryMeter.keep(capacity);
      ByteBuffer larger = ByteBuffer.allocate(capacity);
      larger.put(0, buffer, 0, length);
      buffer = larger;
    }
    ChangeLayout.write(
        buffer, length, new ChangePosition(revision, number), timeMillis, type, content);
    length += more;
    number++;
  }

  int mark() {
    return tooMany ? TOO_MANY : length;
  }

  void dropBehind(int mark) {
    if (mark != TOO_MANY) {
      length = mark;
      tooMany = false;
      if (mark < omittedAt) {
        omitted.clear();
      }
    }
  }

  void join(int mark) {
    for (int at = mark; !tooMany && at < length; ) {
      int next = at + ChangeLayout.length(buffer, at);
      ChangeLayout.setMore(buffer, at, next < length);
      at = next;
    }
  }

  void clear() {
    length = 0;
    tooMany = false;
    omitted.clear();
    if (buffer.capacity() > KEPT_CAPACITY_MAX) {
      buffer = ByteBuffer.allocate(CAPACITY);
    }
  }

  /** Whether changes were dropped because the buffer was full, which leaves a gap. */
  boolean tooMany() {
    return tooMany;
  }

  /** The names of the key events that did not fit. */
  Set<EventName> omitted() {
    return omitted;
  }

  ByteBuffer buffer() {
    return buffer;
  }

  int length() {
    return length;
  }

  void reportKeysTo(KeyListener listener) {
    if (tooMany() || !omitted().isEmpty()) {
      listener.missed();
      return;
    }
    ByteBuffer changes = buffer();
    for (int at = 0; at < length(); at += ChangeLayout.length(changes, at)) {
      if (ChangeLayout.kind(changes, at) != ChangeKind.OBJECT) {
        continue;
      }
      Bytes key = ChangeLayout.name(changes, at);
      if (key.isEmpty()) {
        listener.missed(); // a flush
      } else {
        listener.changed(ChangeLayout.table(changes, at).at(0), key);
      }
    }
  }
}
