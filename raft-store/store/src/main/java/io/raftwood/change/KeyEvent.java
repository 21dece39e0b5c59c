package io.raftwood.change;

import io.raftwood.bytes.Bytes;

/**
 * A keyspace event: what a command or expiry did to one Redis key of any type. It names no
 * elements.
 *
 * @param type {@link #STRING}, or the number of the object's type
 * @param origin identifies the command to the node that sent it; 0 = unknown
 */
public record KeyEvent(
    int database, Bytes key, int type, EventName name, long origin, ChangePosition next)
    implements Event {
  /** The {@link #type} of what is no object. */
  public static final int STRING = 0;

  /** Converts a change of the kind {@link ChangeKind#OBJECT}. */
  public static KeyEvent of(Change change) {
    return new KeyEvent(
        change.table().at(0),
        change.name(),
        (int) (change.version() & 0xff),
        nameOf(change.version()),
        change.expiryMillis(),
        change.next());
  }

  /** See {@link Change#isFlushMarker}. */
  public boolean isFlushMarker() {
    return key.isEmpty();
  }

  /** What stands for {@code database} in a change or a filter. */
  public static Bytes table(int database) {
    return Bytes.of(database);
  }

  static ChangeLayout.Content content(
      int database, EventName name, int type, Bytes key, long origin) {
    ChangeTarget what = new ChangeTarget(ChangeKind.OBJECT, table(database), key);
    return new ChangeLayout.Content(
        what, name.number() << Byte.SIZE | type, origin, Bytes.EMPTY, 0);
  }

  static EventName nameOf(long version) {
    return EventName.of((int) (version >> Byte.SIZE));
  }

  static boolean isKnown(int tableBytes, long version) {
    return tableBytes == 1 && EventName.isKnown(version >> Byte.SIZE);
  }
}
