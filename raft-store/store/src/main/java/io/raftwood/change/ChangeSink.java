package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import java.util.EnumSet;

/**
 * The sink to which a state machine reports a command's changes, in order. Like the rows, the
 * reports depend only on the command and the prior state. Relocating rows is not a change.
 */
public interface ChangeSink {
  /** Discards all changes. */
  ChangeSink NONE =
      new ChangeSink() {
        @Override
        public void put(
            ChangeTarget what, long version, long expiryMillis, Bytes row, int valueAt) {
          // nothing to do
        }

        @Override
        public void removed(ChangeTarget what, ChangeType how, long version) {
          // nothing to do
        }

        @Override
        public void event(int database, EventName name, int type, Bytes key) {
          // nothing to do
        }

        @Override
        public void message(Message.Scope scope, int databases, Bytes channel, Bytes payload) {
          // nothing to do
        }

        @Override
        public Runnable savepoint() {
          return () -> {};
        }
      };

  /**
   * Reports a write.
   *
   * @param version as {@link Change#version}
   * @param expiryMillis in the group's time; 0 = never
   * @param row has the value, as clients read it, at its end
   * @param valueAt where it begins there: a large value is not to be copied for this
   */
  void put(ChangeTarget what, long version, long expiryMillis, Bytes row, int valueAt);

  /** Reports a write of a value that is not embedded in a row. */
  default void put(ChangeTarget what, long version, long expiryMillis, Bytes value) {
    put(what, version, expiryMillis, value, 0);
  }

  /**
   * Reports a removal.
   *
   * @param how any but {@link ChangeType#PUT}
   * @param version the last one; 0 if there are none
   */
  void removed(ChangeTarget what, ChangeType how, long version);

  /**
   * A command has done {@code name} to a Redis key of this sink's database.
   *
   * @param type as {@link KeyEvent#type}
   */
  default void event(EventName name, int type, Bytes key) {
    event(0, name, type, key);
  }

  /** Reports an event of a key in any database. */
  void event(int database, EventName name, int type, Bytes key);

  /**
   * A command publishes a message.
   *
   * @param databases as {@link Message#databases}
   * @param payload up to {@link Message#PAYLOAD_BYTES_MAX}
   */
  void message(Message.Scope scope, int databases, Bytes channel, Bytes payload);

  /** The sink for the changes and events of {@code database}. */
  default ChangeSink inDatabase(int database) {
    return new DatabaseSink(database, this);
  }

  /**
   * Marks what has been reported so far, before a command's first change.
   *
   * @return a task that rolls back later reports
   */
  Runnable savepoint();

  /** Reports a {@linkplain Change#isFlushMarker flush marker} for keys, tables and trees. */
  default void removedAll() {
    for (ChangeKind kind : EnumSet.range(ChangeKind.KEY, ChangeKind.TREE)) {
      removed(ChangeTarget.whole(kind, Bytes.EMPTY), ChangeType.DELETED, 0);
    }
  }
}
