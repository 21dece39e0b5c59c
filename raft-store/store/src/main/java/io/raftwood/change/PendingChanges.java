package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The changes reported since the last commit. They become visible together with their rows. Changes
 * of records and events are kept and numbered apart. Not thread-safe: the group's apply thread has
 * it.
 */
public final class PendingChanges implements ChangeSink {
  private final ChangeBuffer records = new ChangeBuffer();
  private final ChangeBuffer events = new ChangeBuffer();
  private final KeyStamps stamps = new KeyStamps();
  private final boolean wanted;

  /** A bit for each database whose keys are recorded. */
  private int keyDatabases = 1;

  private long commandRevision;
  private long origin;
  private boolean published;
  private Optional<ChangeTarget> restored = Optional.empty();

  private PendingChanges(boolean wanted) {
    this.wanted = wanted;
  }

  public PendingChanges() {
    this(true);
  }

  /** An instance that records nothing, for a state that cannot be watched. */
  public static PendingChanges unwanted() {
    return new PendingChanges(false);
  }

  /**
   * From now on the changes of keys are recorded in database 0, and in those that have a bit in
   * {@code databases}. Positions depend on this, so all replicas must switch at the same entry.
   */
  public void recordKeysOf(int databases) {
    keyDatabases = databases | 1;
  }

  private boolean isRecorded(ChangeTarget what) {
    return wanted && (what.kind() != ChangeKind.KEY || (keyDatabases & 1 << what.database()) != 0);
  }

  /** The next events have this {@link KeyEvent#origin}. */
  public void from(long commandOrigin) {
    origin = commandOrigin;
  }

  /**
   * The next changes are those of the command that makes {@code revision}.
   *
   * @param clockMillis the group's time
   */
  public void begin(long revision, long clockMillis) {
    commandRevision = revision;
    records.begin(revision, clockMillis);
    events.begin(revision, clockMillis);
    restored = Optional.empty();
  }

  @Override
  public void put(ChangeTarget what, long version, long expiryMillis, Bytes row, int valueAt) {
    if (isRecorded(what)) {
      records.add(
          ChangeType.PUT, new ChangeLayout.Content(what, version, expiryMillis, row, valueAt));
    }
  }

  @Override
  public void removed(ChangeTarget what, ChangeType how, long version) {
    if (isRecorded(what)) {
      records.add(how, new ChangeLayout.Content(what, version, 0, Bytes.EMPTY, 0));
    }
  }

  @Override
  public void event(int database, EventName name, int type, Bytes key) {
    stamps.stamp(key, commandRevision);
    if (wanted) {
      ChangeLayout.Content content = KeyEvent.content(database, name, type, key, origin);
      if (name != EventName.RESTORE || isNewlyRestored(content.what())) {
        events.add(name, content);
      }
    }
  }

  /** A restore brings an object element by element, which is one event for each command. */
  private boolean isNewlyRestored(ChangeTarget key) {
    Optional<ChangeTarget> before = restored;
    restored = Optional.of(key);
    return !restored.equals(before);
  }

  @Override
  public void message(Message.Scope scope, int databases, Bytes channel, Bytes payload) {
    if (wanted) {
      events.add(ChangeType.PUT, Message.content(scope, databases, channel, payload));
      published = true;
    }
  }

  /** A mark for {@link #dropBehind}; 0 if nothing was reported. */
  public long mark() {
    return (long) events.mark() << Integer.SIZE | Integer.toUnsignedLong(records.mark());
  }

  /** Rolls back what was reported since {@code mark}. */
  public void dropBehind(long mark) {
    records.dropBehind((int) mark);
    events.dropBehind((int) (mark >> Integer.SIZE));
  }

  /** Marks what was reported since {@code mark} as the changes of one command or transaction. */
  public void join(long mark) {
    records.join((int) mark);
    events.join((int) (mark >> Integer.SIZE));
  }

  @Override
  public Runnable savepoint() {
    long mark = mark();
    return () -> dropBehind(mark);
  }

  public void clear() {
    records.clear();
    events.clear();
    published = false;
  }

  /** The events, in their order. */
  public List<Event> events() {
    Bytes encoded = Bytes.wrap(Arrays.copyOf(events.buffer().array(), events.length()));
    return new EncodedChanges(encoded).decode().stream().map(Event::of).toList();
  }

  /** When each key has last had an event, committed or not. */
  public KeyStamps stamps() {
    return stamps;
  }

  public int eventBytes() {
    return events.length();
  }

  /** Whether a message was reported, even if it was taken back. */
  public boolean hasPublished() {
    return published;
  }

  ChangeBuffer recordBuffer() {
    return records;
  }

  ChangeBuffer eventBuffer() {
    return events;
  }
}
