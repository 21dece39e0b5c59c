package io.raftwood.change;

import io.raftwood.bytes.Bytes;

/** The sink of a Redis database other than 0; see {@link ChangeSink#inDatabase}. */
record DatabaseSink(int database, ChangeSink group) implements ChangeSink {
  @Override
  public void put(ChangeTarget what, long version, long expiryMillis, Bytes row, int valueAt) {
    // Only database 0 has records that HTTP clients can watch.
  }

  @Override
  public void removed(ChangeTarget what, ChangeType how, long version) {
    // as above
  }

  @Override
  public void event(EventName name, int type, Bytes key) {
    group.event(database, name, type, key);
  }

  @Override
  public void event(int other, EventName name, int type, Bytes key) {
    group.event(other, name, type, key);
  }

  @Override
  public void message(Message.Scope scope, int databases, Bytes channel, Bytes payload) {
    group.message(scope, databases, channel, payload);
  }

  @Override
  public Runnable savepoint() {
    return group.savepoint();
  }
}
