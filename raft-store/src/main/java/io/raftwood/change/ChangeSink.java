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
   * Marks what has been reported so far, before a command's first change.
   *
   * @return takes back what is reported after that
   */
  Runnable savepoint();
}
