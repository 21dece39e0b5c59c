package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import java.nio.ByteBuffer;

/**
 * What the commands since the last commit have changed. It is shown when their rows are. Not
 * thread-safe: the group's apply thread has it.
 */
public final class PendingChanges implements ChangeSink {
  private static final int ROOM = 16 << 10;

  /** More than a commit has, unless thousands of very long names go at once: they are not kept. */
  private static final int BYTES_MAX = 32 << 20;

  /** A buffer that a restore has made larger is not kept. */
  private static final int KEPT_ROOM_MAX = 1 << 20;

  /** The {@link #mark} when there are too many already. */
  private static final int TOO_MANY = -1;

  private final boolean wanted;
  private ByteBuffer buffer;
  private int length;
  private long revision;
  private int number;
  private long timeMillis;
  private boolean tooMany;

  private PendingChanges(boolean wanted) {
    this.wanted = wanted;
    this.buffer = ByteBuffer.allocate(wanted ? ROOM : 0);
  }

  /** Nothing has changed yet. */
  public PendingChanges() {
    this(true);
  }

  /** For a state that nobody watches: it takes no note. */
  public static PendingChanges unwanted() {
    return new PendingChanges(false);
  }

  /**
   * The next changes are those of the command that makes {@code revision}.
   *
   * @param clockMillis the group's time
   */
  public void begin(long commandRevision, long clockMillis) {
    revision = commandRevision;
    number = 0;
    timeMillis = clockMillis;
  }

  @Override
  public void put(ChangeTarget what, long version, long expiryMillis, Bytes row, int valueAt) {
    add(ChangeType.PUT, new ChangeLayout.Content(what, version, expiryMillis, row, valueAt));
  }

  @Override
  public void removed(ChangeTarget what, ChangeType how, long version) {
    add(how, new ChangeLayout.Content(what, version, 0, Bytes.EMPTY, 0));
  }

  private void add(ChangeType type, ChangeLayout.Content content) {
    if (!wanted || tooMany) {
      return;
    }
    int more = content.length();
    if (length > BYTES_MAX - more) {
      tooMany = true;
      return;
    }
    if (buffer.capacity() - length < more) {
      int doubled = Math.min(BYTES_MAX, 2 * buffer.capacity());
      ByteBuffer larger = ByteBuffer.allocate(Math.max(doubled, length + more));
      larger.put(0, buffer, 0, length);
      buffer = larger;
    }
    ChangeLayout.write(
        buffer, length, new ChangePosition(revision, number), timeMillis, type, content);
    length += more;
    number++;
  }

  /** How much there is; for {@link #dropBehind}. */
  public int mark() {
    return tooMany ? TOO_MANY : length;
  }

  /** Forgets what was reported since {@code mark}: it is not going to be. */
  public void dropBehind(int mark) {
    if (mark != TOO_MANY) {
      length = mark;
      tooMany = false;
    }
  }

  /**
   * Marks what was reported since {@code mark} as the changes of one command or transaction.
   *
   * @param level the group's feature level: nodes below {@link Change#MORE_LEVEL} refuse such marks
   */
  public void join(int mark, int level) {
    if (tooMany || level < Change.MORE_LEVEL) {
      return;
    }
    for (int at = mark; at < length; ) {
      int next = at + ChangeLayout.length(buffer, at);
      ChangeLayout.setMore(buffer, at, next < length);
      at = next;
    }
  }

  @Override
  public Runnable savepoint() {
    int mark = mark();
    return () -> dropBehind(mark);
  }

  /** Forgets all. */
  public void clear() {
    length = 0;
    tooMany = false;
    if (buffer.capacity() > KEPT_ROOM_MAX) {
      buffer = ByteBuffer.allocate(ROOM);
    }
  }

  /** Whether there were more than can be kept: then there is a gap. */
  boolean tooMany() {
    return tooMany;
  }

  /** One change behind the other, up to {@link #mark}. */
  ByteBuffer buffer() {
    return buffer;
  }
}
