package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.raft.machine.AscendingLookups;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A doubly linked list of rows, ordered by stream ID. Pending entries are acknowledged in any
 * order, so one that is not would keep a floor down, and a scan would step over the tombstones of
 * all that came after it. A walk along the links meets none; only a query's long walk over a dense
 * chain goes on by a cursor.
 *
 * @param prefix of the keys of its rows
 * @param first {@link StreamId#MIN} if there is none; so with {@code last} and in links
 */
record IdChain(Bytes prefix, long size, StreamId first, StreamId last) {
  private static final int FORMAT = 1;
  private static final StreamId NONE = StreamId.MIN;

  /** An ID that is not in the chain is searched along this many links before a seek. */
  private static final int SHORT_WALK = 16;

  /** One row. */
  record Link(StreamId id, StreamId previous, StreamId next, Bytes payload) {
    static Link decode(StreamId id, Bytes row) {
      ByteReader reader = FoundStream.reader(row);
      return new Link(id, StreamId.read(reader), StreamId.read(reader), reader.rest());
    }
  }

  static IdChain empty(Bytes prefix) {
    return new IdChain(prefix, 0, NONE, NONE);
  }

  static IdChain read(Bytes prefix, ByteReader reader) {
    return new IdChain(prefix, reader.varint(), StreamId.read(reader), StreamId.read(reader));
  }

  ByteWriter write(ByteWriter writer) {
    return writer.varint(size).raw(first.bytes()).raw(last.bytes());
  }

  Optional<Link> find(StorageView view, StreamId id) {
    return size == 0 || id.isBefore(first) || last.isBefore(id)
        ? Optional.empty()
        : view.get(key(id)).map(row -> Link.decode(id, row));
  }

  /**
   * Shows the links from {@code from} on while {@code more} holds; returns whether it saw them all.
   *
   * @param dense whether few tombstones can lie between the links
   */
  boolean walk(StorageView view, boolean dense, StreamId from, Predicate<Link> more) {
    try (AscendingLookups rows = lookups(view, dense)) {
      for (StreamId at = ceiling(view, from); !at.equals(NONE); ) {
        Link link = get(rows, at);
        if (!more.test(link)) {
          return false;
        }
        at = link.next();
      }
    }
    return true;
  }

  /** For {@link #get(AscendingLookups, StreamId)}. A command may change the chain that it walks. */
  AscendingLookups lookups(StorageView view, boolean dense) {
    if (!dense || view instanceof StorageBatch) {
      return AscendingLookups.oneByOne(view);
    }
    KeyRange rows = KeyRange.of(key(first), FoundStream.behind(key(last)));
    return AscendingLookups.within(view, rows, StreamPart.NAME_BYTES_MAX);
  }

  /** The link of {@code id}, which the chain has. */
  Link get(AscendingLookups rows, StreamId id) {
    return Link.decode(id, rows.get(key(id)).orElseThrow(() -> missing(id)));
  }

  /** The first ID in the chain that is not before {@code id}. */
  private StreamId ceiling(StorageView view, StreamId id) {
    if (size == 0 || last.isBefore(id)) {
      return NONE;
    }
    if (!first.isBefore(id)) {
      return first;
    }
    // A client resumes at the ID that it was given, or just after the last one that it saw.
    return find(view, id)
        .map(Link::id)
        .or(() -> find(view, id.previous().orElseThrow()).map(Link::next))
        .orElseGet(() -> search(view, id));
  }

  private StreamId search(StorageView view, StreamId id) {
    StreamId at = first;
    for (int step = 0; step < SHORT_WALK && at.isBefore(id); step++) {
      at = get(view, at).next();
    }
    if (!at.isBefore(id)) {
      return at;
    }
    try (StorageCursor rows = view.scan(KeyRange.of(key(id), key(last)))) {
      return rows.next() ? StreamId.read(new ByteReader(rows.key().slice(prefix.length()))) : last;
    }
  }

  /** The chain with {@code id}, which it may have already. */
  IdChain put(StorageBatch batch, StreamId id, Bytes payload) {
    StreamId next = ceiling(batch, id);
    if (next.equals(id)) {
      Link old = get(batch, id);
      store(batch, new Link(id, old.previous(), old.next(), payload));
      return this;
    }
    StreamId previous = next.equals(NONE) ? last : get(batch, next).previous();
    store(batch, new Link(id, previous, next, payload));
    return joined(batch, previous, id, next, id, size + 1);
  }

  /** The chain without {@code id}, which it has. */
  IdChain remove(StorageBatch batch, StreamId id) {
    Link link = get(batch, id);
    batch.delete(key(id));
    return joined(batch, link.previous(), link.next(), link.next(), link.previous(), size - 1);
  }

  /** Makes {@code left} point to {@code afterLeft}, and {@code right} to {@code beforeRight}. */
  private IdChain joined(
      StorageBatch batch,
      StreamId left,
      StreamId afterLeft,
      StreamId right,
      StreamId beforeRight,
      long nextSize) {
    if (!left.equals(NONE)) {
      Link link = get(batch, left);
      store(batch, new Link(left, link.previous(), afterLeft, link.payload()));
    }
    if (!right.equals(NONE)) {
      Link link = get(batch, right);
      store(batch, new Link(right, beforeRight, link.next(), link.payload()));
    }
    return new IdChain(
        prefix,
        nextSize,
        left.equals(NONE) ? afterLeft : first,
        right.equals(NONE) ? beforeRight : last);
  }

  private Link get(StorageView view, StreamId id) {
    return find(view, id).orElseThrow(() -> missing(id));
  }

  private static StorageException missing(StreamId id) {
    return new StorageException("the pending entry " + id + " has no row");
  }

  private void store(StorageBatch batch, Link link) {
    ByteWriter row = new ByteWriter().u8(FORMAT).raw(link.previous().bytes());
    batch.put(key(link.id()), row.raw(link.next().bytes()).raw(link.payload()).toBytes());
  }

  private Bytes key(StreamId id) {
    ByteWriter key = new ByteWriter(prefix.length() + 2 * Long.BYTES).raw(prefix);
    return key.u64(id.millis()).u64(id.sequence()).toBytes();
  }
}
