package io.raftwood.redis.machine.script;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The texts of scripts in a group's rows, by SHA-1, and two queues that decide which are evicted. A
 * script begins on probation. At the head of either queue it is evicted, unless it has a use to
 * spend on joining the kept ones. So one-off texts displace only each other.
 *
 * <p>Queues are read by position, so no tombstones are passed. For one command.
 */
final class StoredScripts {
  /** The total size beyond which scripts are evicted. */
  static final long MAX_BYTES = 32 << 20;

  /** The rest gives a new script the time to be used again. */
  private static final long KEPT_BYTES = 24 << 20;

  /** More than a one-off script gets that is loaded and then run. */
  private static final int USES_MAX = 3;

  /** The overhead charged per script, which also bounds their number. */
  private static final int OVERHEAD_BYTES = 1024;

  private static final int FORMAT = 1;
  private static final Bytes TEXTS = section(1);
  private static final Bytes USES = section(3);

  private final ApplyContext context;
  private final StorageBatch batch;
  private final Fifo probation;
  private final Optional<Fifo> kept;

  StoredScripts(ApplyContext context) {
    this.context = context;
    this.batch = context.batch();
    probation = new Fifo(section(0), section(2));
    kept =
        Feature.KEPT_SCRIPTS.isEnabledAt(context.level())
            ? Optional.of(new Fifo(section(4), section(5)))
            : Optional.empty();
  }

  static Bytes section(int number) {
    return Bytes.of(Keyspace.SCRIPT.tag(), number);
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
    probation.add(weight, sha);
    while (probation.bytes + kept.map(queue -> queue.bytes).orElse(0L) > MAX_BYTES) {
      kept.filter(queue -> queue.bytes > KEPT_BYTES).orElse(probation).removeHead(true);
    }
    probation.save();
    kept.ifPresent(Fifo::save);
  }

  /** Counts a use of a script that is there. Most runs find the count full, and write nothing. */
  static void countUse(ApplyContext context, Bytes sha) {
    if (Feature.KEPT_SCRIPTS.isEnabledAt(context.level())) {
      int uses = uses(context.batch(), sha);
      if (uses < USES_MAX) {
        context.batch().put(USES.concat(sha), Bytes.of(FORMAT, uses + 1));
      }
    }
  }

  private static int uses(StorageView view, Bytes sha) {
    return view.get(USES.concat(sha)).map(row -> row.at(1)).orElse(0);
  }

  void clear() {
    probation.clear();
    kept.ifPresent(Fifo::clear);
  }

  /** A queue of scripts, with a row for its totals and one for each position. */
  private final class Fifo {
    private final Bytes totalsKey;
    private final Bytes prefix;
    private long first;
    private long end;
    private long bytes;

    Fifo(Bytes totalsKey, Bytes prefix) {
      this.totalsKey = totalsKey;
      this.prefix = prefix;
      Optional<Bytes> totals = batch.get(totalsKey);
      if (totals.isPresent()) {
        ByteReader reader = new ByteReader(totals.get().slice(1));
        first = reader.u64();
        end = reader.u64();
        bytes = reader.u64();
      }
    }

    void add(int weight, Bytes sha) {
      batch.put(key(end++), new ByteWriter().u8(FORMAT).u32(weight).raw(sha).toBytes());
      bytes += weight;
    }

    void removeHead(boolean keepsUsed) {
      Bytes key = key(first++);
      ByteReader row = new ByteReader(batch.get(key).orElseThrow().slice(1));
      int weight = row.u32();
      Bytes sha = row.rest();
      bytes -= weight;
      int uses = kept.isPresent() ? uses(batch, sha) : 0;
      if (uses > 1 && keepsUsed) {
        batch.put(USES.concat(sha), Bytes.of(FORMAT, uses - 1));
      } else if (uses > 0) {
        batch.delete(USES.concat(sha));
      }
      if (uses > 0 && keepsUsed) {
        kept.orElseThrow().add(weight, sha);
      } else {
        batch.delete(TEXTS.concat(sha));
      }
      batch.delete(key);
    }

    void save() {
      if (end > 0) {
        batch.put(totalsKey, new ByteWriter().u8(FORMAT).u64(first).u64(end).u64(bytes).toBytes());
      }
    }

    void clear() {
      while (first < end) {
        removeHead(false);
      }
      batch.delete(totalsKey);
    }

    private Bytes key(long position) {
      return new ByteWriter().raw(prefix).u64(position).toBytes();
    }
  }
}
