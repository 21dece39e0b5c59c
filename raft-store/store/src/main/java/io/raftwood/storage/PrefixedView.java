package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Optional;

/** The rows of a view whose keys begin with a prefix, shown without it. */
sealed class PrefixedView implements StorageView {

  private final StorageView view;
  private final Bytes prefix;

  PrefixedView(StorageView view, Bytes prefix) {
    this.view = view;
    this.prefix = prefix;
  }

  final Bytes whole(Bytes key) {
    return prefix.concat(key);
  }

  final KeyRange whole(KeyRange range) {
    return new KeyRange(whole(range.from()), range.to().map(this::whole).or(prefix::behindPrefix));
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return view.get(whole(key));
  }

  @Override
  public Optional<Bytes> peek(Bytes key) {
    return view.peek(whole(key));
  }

  @Override
  public void prefetch(List<Bytes> keys) {
    view.prefetch(keys.stream().map(this::whole).toList());
  }

  @Override
  public StorageCursor scan(KeyRange range) {
    return new Cursor(view.scan(whole(range)), prefix);
  }

  @Override
  public StorageCursor scanBackward(KeyRange range) {
    return new Cursor(view.scanBackward(whole(range)), prefix);
  }

  @Override
  public StorageCursor first(KeyRange range, boolean backward, int least) {
    return new Cursor(view.first(whole(range), backward, least), prefix);
  }

  @Override
  public StorageView unprefixed() {
    return view.unprefixed();
  }

  @Override
  public StorageSnapshot moment() {
    return new Snapshot(view.moment(), prefix);
  }

  private record Cursor(StorageCursor cursor, Bytes prefix) implements StorageCursor {
    @Override
    public boolean next() {
      return cursor.next();
    }

    @Override
    public boolean skipTo(Bytes least) {
      return cursor.skipTo(prefix.concat(least));
    }

    @Override
    public Bytes key() {
      return cursor.key().slice(prefix.length());
    }

    @Override
    public Bytes value() {
      return cursor.value();
    }

    @Override
    public void close() {
      cursor.close();
    }
  }

  private static final class Snapshot extends PrefixedView implements StorageSnapshot {
    private final StorageSnapshot snapshot;

    Snapshot(StorageSnapshot snapshot, Bytes prefix) {
      super(snapshot, prefix);
      this.snapshot = snapshot;
    }

    @Override
    public void close() {
      snapshot.close();
    }
  }

  /** Savepoints and figures are those of the whole batch. */
  static final class Batch extends PrefixedView implements StorageBatch {
    private final StorageBatch batch;

    Batch(StorageBatch batch, Bytes prefix) {
      super(batch, prefix);
      this.batch = batch;
    }

    @Override
    public void put(Bytes key, Bytes value) {
      batch.put(whole(key), value);
    }

    @Override
    public Bytes overwrite(Bytes key, Bytes value, int offset, Bytes part) {
      return batch.overwrite(whole(key), value, offset, part);
    }

    @Override
    public void delete(Bytes key) {
      batch.delete(whole(key));
    }

    @Override
    public void deleteRange(KeyRange range) {
      batch.deleteRange(whole(range));
    }

    @Override
    public void assumeUnused(KeyRange range) {
      batch.assumeUnused(whole(range));
    }

    @Override
    public int changes() {
      return batch.changes();
    }

    @Override
    public Runnable savepoint() {
      return batch.savepoint();
    }
  }
}
