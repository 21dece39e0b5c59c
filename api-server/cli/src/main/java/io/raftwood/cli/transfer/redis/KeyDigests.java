package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Sha256;
import io.raftwood.cli.transfer.item.ItemSink;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.redis.json.JsonOrder;
import io.raftwood.redis.json.JsonValue;
import io.raftwood.redis.rdb.Spool;
import io.raftwood.slot.DatabaseKey;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The digests of any number of keys, in a temporary file. Two such files are joined by splitting
 * both by the hash of the names, until the parts fit into memory. Methods throw {@link
 * UncheckedIOException}. Not thread-safe.
 */
final class KeyDigests implements ItemSink, AutoCloseable {
  private static final Bytes HYPERLOGLOG = Bytes.utf8("HYLL");
  private static final int COUNT_AT = 8;
  private static final int STALE_MARK_AT = 15;

  private static final int JOINED_BYTES_MAX = 4 << 20;
  private static final int SPLIT_BITS = 2;

  private final Path directory;
  private final Spool spool;
  private final MessageDigest sha256 = Sha256.newDigest();
  private long records;

  /** The key whose elements are coming in. */
  private Optional<DatabaseKey> openKey = Optional.empty();

  private KeyDigest open = KeyDigest.ABSENT;

  /** Is given each key that either side has. */
  @FunctionalInterface
  interface Pairs {
    void accept(DatabaseKey key, KeyDigest own, KeyDigest other);
  }

  KeyDigests(Path directory) {
    this.directory = directory;
    this.spool = new Spool(Optional.of(directory));
  }

  @Override
  public void record(int database, RecordItem item) {
    if (item.id().kind() == RecordKind.KEY) {
      add(
          new DatabaseKey(database, item.id().name()),
          new KeyDigest(
              KeyDigest.STRING,
              end(item.expiryMillis()),
              end(0),
              hash(Bytes.EMPTY, withoutStaleCount(item.value()), 0)));
    }
  }

  /** Redis leaves a count that is marked as stale in a HyperLogLog, and Raftwood clears it. */
  private static Bytes withoutStaleCount(Bytes value) {
    if (value.length() <= STALE_MARK_AT
        || !value.startsWith(HYPERLOGLOG)
        || value.unsafeArray()[STALE_MARK_AT] >= 0) {
      return value;
    }
    byte[] cleared = value.unsafeArray().clone();
    Arrays.fill(cleared, COUNT_AT, STALE_MARK_AT, (byte) 0);
    return Bytes.wrap(cleared);
  }

  @Override
  public void element(int database, ElementItem item) {
    if (!item.isExpiredAt(System.currentTimeMillis())) {
      long hash =
          switch (item.type()) {
            case STREAM -> hashOfStreamPart(item);
            // Redis respells numbers, and reorders members.
            case JSON -> JsonOrder.digest(JsonValue.of(item.value(), steps -> {}));
            case HASH, SET, SORTED_SET, LIST, BLOOM ->
                hash(item.element(), item.value(), item.fieldExpiryMillis());
          };
      add(
          new DatabaseKey(database, item.object()),
          new KeyDigest(
              item.type().number(), end(item.expiryMillis()), end(item.fieldExpiryMillis()), hash));
    }
  }

  /** Leaves out idle times, and the unnamed consumer that an import makes for released entries. */
  private long hashOfStreamPart(ElementItem item) {
    StreamPart part = StreamPart.decode(item.element(), item.value());
    if (part instanceof StreamPart.Consumer consumer) {
      return consumer.name().isEmpty() ? 0 : hash(item.element(), Bytes.EMPTY, 0);
    }
    return part instanceof StreamPart.Pending pending
        ? hash(item.element(), pending.consumer(), pending.deliveries())
        : hash(item.element(), item.value(), 0);
  }

  private long hash(Bytes name, Bytes value, long number) {
    sha256.update(new ByteWriter().u64(number).sized(name).toBytes().unsafeArray());
    return ByteBuffer.wrap(sha256.digest(value.unsafeArray())).getLong();
  }

  private static long end(long expiryMillis) {
    return expiryMillis == 0 ? Long.MAX_VALUE : expiryMillis;
  }

  private void add(DatabaseKey key, KeyDigest digest) {
    if (!openKey.equals(Optional.of(key))) {
      endKey();
      openKey = Optional.of(key);
    }
    open = open.plus(digest);
  }

  private void endKey() {
    openKey.ifPresent(key -> write(key, open));
    openKey = Optional.empty();
    open = KeyDigest.ABSENT;
  }

  /** Drops what was added of a key so far. */
  void forget(int database, Bytes name) {
    endKey();
    write(new DatabaseKey(database, name), KeyDigest.ABSENT);
  }

  private void write(DatabaseKey key, KeyDigest digest) {
    ByteWriter out = new ByteWriter().u8(key.database()).u32(key.name().length()).raw(key.name());
    out.u8(digest.type()).u64(digest.expiryMillis()).u64(digest.firstFieldExpiry());
    Bytes record = out.u64(digest.sum()).toBytes();
    spool.write(record.unsafeArray(), 0, record.length());
    records++;
  }

  private void forEach(BiConsumer<DatabaseKey, KeyDigest> action) {
    endKey();
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(spool.stream(0)))) {
      for (long i = 0; i < records; i++) {
        action.accept(
            new DatabaseKey(in.read(), Bytes.wrap(in.readNBytes(in.readInt()))),
            new KeyDigest(in.read(), in.readLong(), in.readLong(), in.readLong()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Pairs the keys of both, which are empty afterwards. */
  void join(KeyDigests other, Pairs pairs) {
    join(other, 0, pairs);
  }

  private void join(KeyDigests other, int usedBits, Pairs pairs) {
    if (spool.size() + other.spool.size() > JOINED_BYTES_MAX && usedBits < Integer.SIZE) {
      Iterator<KeyDigests> others = other.split(usedBits).iterator();
      split(usedBits).forEach(part -> part.join(others.next(), usedBits + SPLIT_BITS, pairs));
      return;
    }
    Map<DatabaseKey, KeyDigest> others = other.load();
    load()
        .forEach((key, own) ->
            pairs.accept(
                key, own, Objects.requireNonNullElse(others.remove(key), KeyDigest.ABSENT)));
    others.forEach((key, digest) -> pairs.accept(key, KeyDigest.ABSENT, digest));
  }

  private List<KeyDigests> split(int usedBits) {
    List<KeyDigests> parts =
        Stream.generate(() -> new KeyDigests(directory)).limit(1 << SPLIT_BITS).toList();
    forEach((key, digest) ->
        parts.get(key.hashCode() >>> usedBits & parts.size() - 1).write(key, digest));
    close();
    return parts;
  }

  private Map<DatabaseKey, KeyDigest> load() {
    Map<DatabaseKey, KeyDigest> all = new LinkedHashMap<>();
    forEach((key, digest) -> all.merge(key, digest, KeyDigest::plus));
    close();
    return all;
  }

  @Override
  public void close() {
    spool.close();
    records = 0;
  }
}
