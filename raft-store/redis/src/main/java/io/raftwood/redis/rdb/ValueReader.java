package io.raftwood.redis.rdb;

import static io.raftwood.kv.redis.ObjectType.HASH;
import static io.raftwood.kv.redis.ObjectType.LIST;
import static io.raftwood.kv.redis.ObjectType.SET;
import static io.raftwood.kv.redis.ObjectType.SORTED_SET;
import static java.util.Map.entry;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.rdb.PackedList.Listpack;
import io.raftwood.redis.rdb.PackedList.Ziplist;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads values in all their encodings. Methods throw {@link MalformedBytesException}. */
final class ValueReader implements AutoCloseable {
  private static final int PLAIN_NODE = 1;
  private static final int PACKED_NODE = 2;

  /** Stands in until the value begins, which names its module. */
  private static final Encoding OF_MODULE = foreign(ForeignData::skipModuleValue);

  private static final Map<Integer, Encoding> COMMON =
      Map.ofEntries(
          entry(RdbCodes.STRING, new Encoding(Optional.empty(), ValueReader::string)),
          entry(RdbCodes.LIST, plain(LIST)),
          entry(RdbCodes.LIST_ZIPLIST, packed(LIST, Ziplist::new)),
          entry(RdbCodes.LIST_ZIPLISTS, counted(LIST, packed(LIST, Ziplist::new).read)),
          entry(RdbCodes.LIST_LISTPACKS, counted(LIST, ValueReader::listNode)),
          entry(RdbCodes.SET, plain(SET)),
          entry(RdbCodes.SET_INTSET, of(SET, ValueReader::intset)),
          entry(RdbCodes.SET_LISTPACK, packed(SET, Listpack::new)),
          entry(RdbCodes.ZSET, counted(SORTED_SET, ValueReader::scored)),
          entry(RdbCodes.ZSET_TEXT_SCORES, counted(SORTED_SET, ValueReader::scoredByText)),
          entry(RdbCodes.ZSET_ZIPLIST, packed(SORTED_SET, Ziplist::new)),
          entry(RdbCodes.ZSET_LISTPACK, packed(SORTED_SET, Listpack::new)),
          entry(RdbCodes.HASH, plain(HASH)),
          entry(RdbCodes.HASH_ZIPLIST, packed(HASH, Ziplist::new)),
          entry(RdbCodes.HASH_LISTPACK, packed(HASH, Listpack::new)),
          stream(RdbCodes.STREAM),
          stream(RdbCodes.STREAM_COUNTERS),
          stream(RdbCodes.STREAM_ACTIVE_TIMES),
          entry(RdbCodes.MODULE, OF_MODULE));

  private static final Map<Integer, Encoding> OF_REDIS =
      Map.ofEntries(
          entry(RdbCodes.HASH_EXPIRING, of(HASH, ValueReader::expiringFields)),
          entry(RdbCodes.HASH_EXPIRING_LISTPACK, of(HASH, ValueReader::packedExpiringFields)),
          stream(RdbCodes.STREAM_PRODUCERS),
          stream(RdbCodes.STREAM_RELEASED),
          entry(RdbCodes.ARRAY, foreign(ForeignData::skipArray)));

  private static final Map<Integer, Encoding> OF_VALKEY =
      Map.of(RdbCodes.VALKEY_HASH_EXPIRING, counted(HASH, ValueReader::fieldOfValkey));

  private final RdbInput in;
  private final int version;
  private final Spool spool;

  /** How a value is stored; {@code type} is as in {@link RdbKey}. */
  record Encoding(Optional<ObjectType> type, BiConsumer<ValueReader, ValueSink> read) {}

  ValueReader(RdbInput in, int version, Optional<Path> spoolDirectory) {
    this.in = in;
    this.version = version;
    this.spool = new Spool(spoolDirectory);
  }

  private static Encoding of(ObjectType type, BiConsumer<ValueReader, ValueSink> read) {
    return new Encoding(Optional.of(type), read);
  }

  private static Encoding counted(ObjectType type, BiConsumer<ValueReader, ValueSink> part) {
    return of(type, (reader, sink) -> reader.in.repeat(() -> part.accept(reader, sink)));
  }

  private static Encoding plain(ObjectType type) {
    return counted(type, (reader, sink) -> sink.add(type, reader.in::string));
  }

  private static Encoding packed(ObjectType type, Function<RdbInput, PackedList> open) {
    return of(type, (reader, sink) -> addAll(type, open.apply(reader.in), sink));
  }

  private static Encoding foreign(Function<RdbInput, String> skip) {
    return new Encoding(
        Optional.empty(),
        (reader, sink) -> sink.refuse("Raftwood has no type " + skip.apply(reader.in)));
  }

  private static Map.Entry<Integer, Encoding> stream(int code) {
    return entry(
        code,
        of(
            ObjectType.STREAM,
            (reader, sink) -> new StreamReader(reader.in, code, reader.spool, sink).read()));
  }

  /** Reads the byte that names an encoding, and what Redis may put before it. */
  Encoding encoding() {
    boolean ofRedis = version < RdbVersion.VALKEY.number;
    int code = in.u8();
    if (ofRedis && code == RdbCodes.KEY_METADATA) {
      ForeignData.skipKeyMetadata(in);
      code = in.u8();
    }
    Encoding known = COMMON.getOrDefault(code, (ofRedis ? OF_REDIS : OF_VALKEY).get(code));
    if (known == null) {
      throw new MalformedBytesException(
          "type %s of version %s is unknown (if the file is intact, import from the running server)"
              .formatted(code, version));
    }
    return known;
  }

  /** Completes {@code named} where its value begins. */
  Encoding atValue(Encoding named) {
    return named.equals(OF_MODULE) ? ModuleValues.encoding(in) : named;
  }

  /** See {@link RdbReader#readValue}. */
  Optional<String> read(Encoding encoding, Consumer<RdbElement> elements) {
    ValueSink sink = new ValueSink(elements);
    encoding.read.accept(this, sink);
    return sink.refusal();
  }

  private void string(ValueSink sink) {
    sink.add(Bytes.EMPTY, sink.value(in::string), 0);
  }

  private static void addAll(ObjectType type, PackedList list, ValueSink sink) {
    list.repeat(() -> sink.add(type, list::string));
  }

  private void listNode(ValueSink sink) {
    long kind = in.number();
    if (kind == PLAIN_NODE) {
      sink.add(LIST, in::string);
    } else {
      RdbInput.require(kind == PACKED_NODE, "a list has a node of an unknown kind");
      addAll(LIST, new Listpack(in), sink);
    }
  }

  private void intset(ValueSink sink) {
    RdbInput set = in.openString();
    int width = (int) set.little(Integer.BYTES);
    RdbInput.require(width == 2 || width == 4 || width == 8, "a set of integers is damaged");
    for (long left = set.little(Integer.BYTES); left > 0; left--) {
      sink.add(DecimalText.format(set.little(width)), Bytes.EMPTY, 0);
    }
    set.expectEnd();
  }

  private void scored(ValueSink sink) {
    sink.addScored(sink.name(in::string), Double.longBitsToDouble(in.little(Double.BYTES)));
  }

  private void scoredByText(ValueSink sink) {
    Bytes member = sink.name(in::string);
    int length = in.u8();
    sink.addScored(
        member,
        switch (length) {
          case 253 -> Double.NaN;
          case 254 -> Double.POSITIVE_INFINITY;
          case 255 -> Double.NEGATIVE_INFINITY;
          default -> ValueSink.score(in.bytes(length, length));
        });
  }

  /** Expiries count from 1 at the earliest one. */
  private void expiringFields(ValueSink sink) {
    long earliest = in.little(Long.BYTES);
    in.repeat(() -> {
      long relative = in.number();
      sink.add(
          sink.name(in::string),
          sink.value(in::string),
          relative == 0 ? 0 : earliest + relative - 1);
    });
  }

  private void packedExpiringFields(ValueSink sink) {
    in.skip(Long.BYTES);
    PackedList list = new Listpack(in);
    list.repeat(() -> sink.add(sink.name(list::string), sink.value(list::string), list.number()));
  }

  private void fieldOfValkey(ValueSink sink) {
    Bytes name = sink.name(in::string);
    Bytes value = sink.value(in::string);
    long expiry = in.little(Long.BYTES);
    sink.add(name, value, expiry == -1 ? 0 : Math.max(1, expiry));
  }

  @Override
  public void close() {
    spool.close();
  }
}
