package io.raftwood.change;

import io.raftwood.bytes.Bytes;

/**
 * Where a machine reports what a command changes, in the order in which it does. What it reports is
 * a function of the command and the state before, as its rows are. Moving rows about is no change.
 */
public interface ChangeSink {
  /** Nobody wants to know. */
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
        public void message(Message.Scope scope, Bytes channel, Bytes payload) {
          // nothing to do
        }

        @Override
        public Runnable savepoint() {
          return () -> {};
        }
      };

  /**
   * It was written.
   *
   * @param version as {@link Change#version}
   * @param expiryMillis in the group's time; 0 = never
   * @param row has the value, as clients read it, at its end
   * @param valueAt where it begins there: a large value is not to be copied for this
   */
  void put(ChangeTarget what, long version, long expiryMillis, Bytes row, int valueAt);

  /** The same of a value that stands alone. */
  default void put(ChangeTarget what, long version, long expiryMillis, Bytes value) {
    put(what, version, expiryMillis, value, 0);
  }

  /**
   * It is not there any more.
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

  /** The same in any database. */
  void event(int database, EventName name, int type, Bytes key);

  /**
   * A command publishes a message.
   *
   * @param payload up to {@link Message#PAYLOAD_BYTES_MAX}
   */
  void message(Message.Scope scope, Bytes channel, Bytes payload);

  /** The sink of a Redis database other than 0. It has events, but no records to watch. */
  default ChangeSink inDatabase(int database) {
    return new DatabaseSink(database, this);
  }

  /**
   * Marks what has been reported so far, before a command's first change.
   *
   * @return takes back what is reported after that
   */
  Runnable savepoint();
}
