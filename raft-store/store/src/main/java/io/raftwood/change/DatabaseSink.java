package io.raftwood.change;

import io.raftwood.bytes.Bytes;

/** The sink of one database; see {@link ChangeSink#inDatabase}. */
record DatabaseSink(int database, ChangeSink group) implements ChangeSink {
  @Override
  public void put(ChangeTarget what, long version, long expiryMillis, Bytes row, int valueAt) {
    group.put(what.in(database), version, expiryMillis, row, valueAt);
  }

  @Override
  public void removed(ChangeTarget what, ChangeType how, long version) {
    group.removed(what.in(database), how, version);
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
  public ChangeSink inDatabase(int other) {
    return group.inDatabase(other);
  }

  @Override
  public Runnable savepoint() {
    return group.savepoint();
  }
}
