package io.raftwood.redis.machine.script;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The texts of scripts in a group's rows, by SHA-1, and a queue of them by age. The queue is read
 * by position, so no tombstones are passed. For one command.
 */
final class StoredScripts {
  /** The total size beyond which the oldest scripts are evicted. */
  static final long MAX_BYTES = 32 << 20;

  /** The overhead charged per script, which also bounds their number. */
  private static final int OVERHEAD_BYTES = 1024;

  private static final int FORMAT = 1;
  private static final Bytes TOTALS = Bytes.of(Keyspace.SCRIPT.tag(), 0);
  private static final Bytes TEXTS = Bytes.of(Keyspace.SCRIPT.tag(), 1);
  private static final Bytes QUEUE = Bytes.of(Keyspace.SCRIPT.tag(), 2);

  private final ApplyContext context;
  private final StorageBatch batch;
  private long first;
  private long end;
  private long bytes;

  StoredScripts(ApplyContext context) {
    this.context = context;
    this.batch = context.batch();
    Optional<Bytes> totals = batch.get(TOTALS);
    if (totals.isPresent()) {
      ByteReader reader = new ByteReader(totals.get().slice(1));
      first = reader.u64();
      end = reader.u64();
      bytes = reader.u64();
    }
  }

  /** A script's text behind its format byte. A run needs only its length, as a rule. */
  record Row(Bytes bytes) {
    int textLength() {
      return bytes.length() - 1;
    }

    Bytes text() {
      return bytes.slice(1);
    }
  }

  static Optional<Row> find(StorageView view, Bytes sha) {
    return view.get(TEXTS.concat(sha)).map(Row::new);
  }

  /** Adds a script that is not there. */
  void add(Bytes sha, Bytes text) {
    int weight = text.length() + OVERHEAD_BYTES;
    context.budget().take(weight);
    batch.put(TEXTS.concat(sha), Bytes.of(FORMAT).concat(text));
    batch.put(queueKey(end++), new ByteWriter().u8(FORMAT).u32(weight).raw(sha).toBytes());
    bytes += weight;
    while (bytes > MAX_BYTES) {
      removeOldest();
    }
    batch.put(TOTALS, new ByteWriter().u8(FORMAT).u64(first).u64(end).u64(bytes).toBytes());
  }

  void clear() {
    while (first < end) {
      removeOldest();
    }
    batch.delete(TOTALS);
  }

  private void removeOldest() {
    Bytes key = queueKey(first++);
    ByteReader entry = new ByteReader(batch.get(key).orElseThrow().slice(1));
    bytes -= entry.u32();
    batch.delete(TEXTS.concat(entry.rest()));
    batch.delete(key);
  }

  private static Bytes queueKey(long position) {
    return new ByteWriter().raw(QUEUE).u64(position).toBytes();
  }
}
