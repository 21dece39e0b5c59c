package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.transfer.item.ItemSink;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.rdb.RdbElement;
import io.raftwood.redis.rdb.RdbKey;
import io.raftwood.redis.rdb.RdbReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Imports an RDB file, one database after the other. Small keys go in batches, and a large one in
 * pieces; the file is read on while they are in flight. The checkpoint's cursor counts the keys of
 * the database that have been read. Methods throw {@link CommandFailedException}. Not thread-safe.
 */
public final class RdbImport {
  private static final int BATCH_KEYS = 2000;
  private static final int BATCH_BYTES = 4 << 20;

  /** The memory overhead of an element in this process. */
  private static final int ELEMENT_OVERHEAD = 100;

  private final RdbFile file;
  private final RedisPosition position;
  private final TransferProgress pace;
  private final GlobPattern pattern;
  private final LongUnaryOperator expiries;

  private final KeyDestination destination;
  private Map<Bytes, Value> batch = new LinkedHashMap<>();

  /** The batch before {@link #batch}, whose names have been looked up in the cluster. */
  private Map<Bytes, Value> checked = Map.of();

  private int batchKeys;
  private long batchBytes;
  private long keysRead;

  /** {@code expiries} maps each expiry of the file, or 0 for none, to the one that is stored. */
  public RdbImport(
      RdbFile file,
      KeyDestination destination,
      TransferProgress pace,
      String pattern,
      LongUnaryOperator expiries) {
    this.expiries = expiries;
    this.file = file;
    this.position = destination.position;
    this.pace = pace;
    this.pattern = new GlobPattern(Bytes.utf8(pattern));

    this.destination = destination;
  }

  /** Imports everything after the saved position; returns descriptions of what is missing. */
  public List<String> run() {
    String name = file.identity() + "/" + position.choice().source();
    RedisPosition.Source source = new RedisPosition.Source(name, file.databases(), name, "", 0);
    destination.eachDatabase(source, pattern.text().toUtf8(), pace, this::copyDatabase);
    position.end();
    List<String> gaps = new ArrayList<>(position.gaps());
    gaps.addAll(position.choice().gaps(file.databases()));
    return gaps;
  }

  private void copyDatabase() {
    long readBefore = Long.parseLong(position.cursor().orElseThrow());
    keysRead = 0;
    file.forEachKey(
        position.choice().sourceOf(position.database()),
        (key, reader) -> {
          destination.poll();
          if (position.isInFlight(key.name()) || checked.containsKey(key.name())) {
            // The file may have the name twice.
            sendEarly();
            destination.await();
          }
          if (++keysRead > readBefore && pattern.matches(key.name())) {
            position.scanned(Long.toString(keysRead), List.of(key.name()));
          }
          if (position.isWaiting(key.name())) {
            long expiry = expiries.applyAsLong(key.expiryMillis());
            copy(new RdbKey(key.database(), key.name(), key.type(), expiry), reader);
          } else {
            // The next wanted key may be far away, and meanwhile a client could take a name.
            sendEarly();
          }
        });
    drain();
  }

  private void copy(RdbKey key, RdbReader reader) {
    if (key.name().isEmpty() || key.name().length() > KvLimits.KEY_BYTES_MAX) {
      position.leftOut(key.name(), "the name is empty or too long");
    } else if (key.isLiveAt(System.currentTimeMillis())) {
      new Value(key).read(reader);
    } else {
      position.gone(key.name());
    }
    batchBytes += key.name().length();
    if (++batchKeys >= BATCH_KEYS || batchBytes >= BATCH_BYTES) {
      advance();
    }
  }

  /** Sends the batch that is checked, and meanwhile checks the one that has been read. */
  private void advance() {
    destination.skipPresent(beginChecked());
    checked = batch;
    batch = new LinkedHashMap<>();
    pace.passed("importing", 0, batchKeys);
    batchKeys = 0;
    batchBytes = 0;
  }

  private void drain() {
    advance();
    beginChecked().run();
    destination.await();
  }

  private void sendEarly() {
    if (!checked.isEmpty()) {
      beginChecked().run();
    }
  }

  /** Announces the keys of the batch that is checked; returns what sends them. */
  private Runnable beginChecked() {
    List<Value> values = checked.values().stream().filter(Value::isWanted).toList();
    checked = Map.of();
    destination.begin(names(values, Optional::isEmpty), names(values, Optional::isPresent));
    Map<Bytes, Long> ends =
        values.stream().collect(Collectors.toMap(one -> one.key.name(), Value::end));
    return () ->
        destination.sendAhead(
            sink -> values.forEach(value -> value.moveTo(sink)), () -> position.written(ends));
  }

  private static List<Bytes> names(List<Value> values, Predicate<Optional<ObjectType>> type) {
    return values.stream()
        .filter(one -> type.test(one.key.type()))
        .map(one -> one.key.name())
        .toList();
  }

  /** A key with the elements that are read and not yet sent. */
  private final class Value {
    private final RdbKey key;
    private final List<RdbElement> elements = new ArrayList<>();
    private long bytes;
    private long fieldExpiry;
    private boolean begun;
    private Optional<String> refusal = Optional.empty();

    Value(RdbKey key) {
      this.key = key;
    }

    boolean isWanted() {
      return position.isWaiting(key.name());
    }

    /** A time before which the key does not expire; 0 = never. */
    long end() {
      return key.isLiveAt(fieldExpiry) && fieldExpiry != 0 ? fieldExpiry : key.expiryMillis();
    }

    void read(RdbReader reader) {
      Optional<String> why = reader.readValue(this::add).or(() -> refusal);
      if (!isWanted()) {
        if (begun) {
          destination.sendAhead(sink -> {}, () -> position.landed(Set.of(key.name())));
        }
        return;
      }
      if (why.isPresent()) {
        if (begun) {
          destination.abandon(key.name());
        }
        // The last responses may have left it out already.
        why.filter(_ -> isWanted()).ifPresent(reason -> position.leftOut(key.name(), reason));
      } else if (begun) {
        destination.sendAhead(this::moveTo, () -> position.written(Map.of(key.name(), end())));
      } else if (elements.isEmpty()) {
        position.gone(key.name());
      } else {
        batch.put(key.name(), this);
        batchBytes += bytes;
      }
    }

    private void add(RdbElement read) {
      RdbElement element =
          new RdbElement(read.name(), read.value(), expiries.applyAsLong(read.expiryMillis()));
      if (refusal.isPresent() || !element.isLiveAt(System.currentTimeMillis())) {
        return;
      }
      fieldExpiry = Math.max(fieldExpiry, element.expiryMillis());
      elements.add(element);
      bytes += element.length() + ELEMENT_OVERHEAD;
      if (bytes >= BATCH_BYTES && key.type().isPresent()) {
        sendPiece();
      }
    }

    private void sendPiece() {
      if (!begun) {
        drain();
        if (!isWanted()) {
          refusal = Optional.of("the cluster has the key");
          return;
        }
        destination.begin(List.of(), List.of(key.name()));
        begun = true;
      }
      destination.sendAhead(this::moveTo, () -> {});
    }

    void moveTo(ItemSink sink) {
      for (RdbElement element : elements) {
        if (key.type().isEmpty()) {
          sink.record(
              position.database(),
              new RecordItem(RecordId.key(key.name()), 1, 0, key.expiryMillis(), element.value()));
        } else {
          sink.element(position.database(), element.toItem(key));
        }
        pace.passed("importing", (long) key.name().length() + element.length(), 0);
      }
      elements.clear();
      bytes = 0;
    }
  }
}
