package io.raftwood.cache.machine;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.cache.WritePosition;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import java.util.List;

/** The keys of the cache's rows ({@code docs/internals/formats}). Pure functions. */
final class CacheRowKeys {
  static final Bytes FIGURES = Bytes.of(Keyspace.CACHE.tag(), 0);

  private static final int NAME = 1;
  private static final int FIELD = 2;
  private static final int EXPIRY = 3;
  private static final int ORDER = 4;
  private static final int DOOMED = 5;

  /** Any bytes are a name, so those of databases 1 to 15 need kinds of rows of their own. */
  private static final int DATABASE_NAME = 6;

  private static final int DATABASE_EXPIRY = 7;

  /** The expiry index of database 0, and that of all others. */
  static final List<KeyRange> EXPIRIES = List.of(all(EXPIRY), all(DATABASE_EXPIRY));

  private static final int PREFIX_BYTES = 2;
  private static final int NUMBER_BYTES = 8;

  private CacheRowKeys() {}

  static Bytes name(int database, Bytes name) {
    return database == 0
        ? start(NAME, name.length()).raw(name).toBytes()
        : start(DATABASE_NAME, 1 + name.length()).u8(database).raw(name).toBytes();
  }

  /** The names of {@code database} from {@code from} on. */
  static KeyRange names(int database, Bytes from) {
    return new KeyRange(name(database, from), KeyRange.prefix(name(database, Bytes.EMPTY)).to());
  }

  /** The name in the key of a name's row. */
  static Bytes nameOf(Bytes key) {
    return key.slice(PREFIX_BYTES + (key.at(1) == NAME ? 0 : 1));
  }

  static Bytes field(long generation, Bytes field) {
    return start(FIELD, NUMBER_BYTES + field.length()).u64(generation).raw(field).toBytes();
  }

  static KeyRange fields(long generation) {
    return KeyRange.prefix(start(FIELD, NUMBER_BYTES).u64(generation).toBytes());
  }

  /** The field's name in its row's key. */
  static Bytes fieldOf(Bytes key) {
    return key.slice(PREFIX_BYTES + NUMBER_BYTES);
  }

  static Bytes expiry(long millis, int database, Bytes name) {
    ByteWriter key =
        start(database == 0 ? EXPIRY : DATABASE_EXPIRY, NUMBER_BYTES + 1 + name.length())
            .u64(millis);
    return (database == 0 ? key : key.u8(database)).raw(name).toBytes();
  }

  /** The rows of {@code index}, one of {@link #EXPIRIES}, in a span of time without its end. */
  static KeyRange expiries(KeyRange index, long fromMillis, long toMillis) {
    return KeyRange.of(
        new ByteWriter().raw(index.from()).u64(fromMillis).toBytes(),
        new ByteWriter().raw(index.from()).u64(toMillis).toBytes());
  }

  static long expiryMillis(Bytes key) {
    return new ByteReader(key.slice(PREFIX_BYTES)).u64();
  }

  /** The name in a row of the expiry index. */
  static Bytes expiringName(Bytes key) {
    return key.slice(PREFIX_BYTES + NUMBER_BYTES + (key.at(1) == EXPIRY ? 0 : 1));
  }

  static int expiringDatabase(Bytes key) {
    return key.at(1) == EXPIRY ? 0 : key.at(PREFIX_BYTES + NUMBER_BYTES);
  }

  static Bytes order(WritePosition place) {
    return start(ORDER, NUMBER_BYTES + 2).u64(place.revision()).u16(place.part()).toBytes();
  }

  /** The order of writes from {@code revision} on. */
  static KeyRange ordersFrom(long revision) {
    return new KeyRange(start(ORDER, NUMBER_BYTES).u64(revision).toBytes(), all(ORDER).to());
  }

  static WritePosition place(Bytes key) {
    ByteReader in = new ByteReader(key.slice(PREFIX_BYTES));
    return new WritePosition(in.u64(), in.u16());
  }

  /** A removed hash whose fields are still there. */
  static Bytes doomed(long generation) {
    return start(DOOMED, NUMBER_BYTES).u64(generation).toBytes();
  }

  static KeyRange doomed() {
    return all(DOOMED);
  }

  static long doomedGeneration(Bytes key) {
    return new ByteReader(key.slice(PREFIX_BYTES)).u64();
  }

  private static KeyRange all(int kind) {
    return KeyRange.prefix(Bytes.of(Keyspace.CACHE.tag(), kind));
  }

  private static ByteWriter start(int kind, int payloadBytes) {
    return new ByteWriter(PREFIX_BYTES + payloadBytes).u8(Keyspace.CACHE.tag()).u8(kind);
  }
}
