package io.raftwood.redis.rdb;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.document.JsonParser;
import io.raftwood.kv.redis.ObjectType;
import java.util.Base64;
import java.util.Optional;

/**
 * The types that Redis has in modules: RedisJSON's documents, and Bloom filters in a form of
 * Raftwood's own. A value is an ID, which has a name and a version, and then tagged fields.
 */
final class ModuleValues {
  private static final int VERSION_BITS = 10;
  private static final int STRING_FIELD = 5;
  private static final long JSON_TEXT = id("ReJSON-RL", 3);
  private static final long JSON_CBOR = id("ReJSON-RL", 4);
  private static final long BLOOM = id("raftwd-bf", 1);

  private ModuleValues() {}

  /** A name has nine characters of Base64's alphabet for URLs. */
  private static long id(String name, int version) {
    return new ByteReader(Bytes.wrap(Base64.getUrlDecoder().decode(name + "AA"))).u64()
            >>> VERSION_BITS
            << VERSION_BITS
        | version;
  }

  /** Reads the ID, and returns how the rest is stored. */
  static ValueReader.Encoding encoding(RdbInput in) {
    long id = in.number();
    if (id == JSON_TEXT || id == JSON_CBOR) {
      return new ValueReader.Encoding(
          Optional.of(ObjectType.JSON), (reader, sink) -> readDocument(in, id == JSON_CBOR, sink));
    }
    if (id == BLOOM) {
      return new ValueReader.Encoding(
          Optional.of(ObjectType.BLOOM), (reader, sink) -> readFilter(in, sink));
    }
    return new ValueReader.Encoding(
        Optional.empty(),
        (reader, sink) -> sink.refuse(lacking(ForeignData.skipModuleValue(in, id))));
  }

  /** Why a key of {@code type}, as Redis calls it, is not imported. */
  private static String lacking(String type) {
    return type.equals(ObjectType.BLOOM.token())
        ? RdbKey.FOREIGN_FILTER
        : "Raftwood has no type " + type;
  }

  private static void readDocument(RdbInput in, boolean cbor, ValueSink sink) {
    Bytes stored = sink.value(most -> field(in, most));
    RdbInput.require(in.u8() == 0, "a document is damaged");
    try {
      Bytes text = cbor ? Cbor.toJson(stored, in::keep) : stored;
      sink.add(Bytes.EMPTY, JsonParser.compact(text, steps -> {}), 0);
    } catch (MalformedBytesException e) {
      sink.refuse("the document cannot be read: " + e.getMessage());
    }
  }

  private static void readFilter(RdbInput in, ValueSink sink) {
    while (in.peek() != 0) {
      sink.add(sink.name(most -> field(in, most)), sink.name(most -> field(in, most)), 0);
    }
    in.u8();
  }

  private static Optional<Bytes> field(RdbInput in, int most) {
    RdbInput.require(in.u8() == STRING_FIELD, "a module's data is damaged");
    return in.string(most);
  }

  /** Writes a document as its text, which every RedisJSON reads, and a filter as its items. */
  record Writer(ObjectType type, Spool spool) implements ValueWriter {
    @Override
    public void add(RdbElement element) {
      RdbOutput out = new RdbOutput(spool);
      if (type == ObjectType.BLOOM) {
        out.u8(STRING_FIELD).string(element.name());
      }
      out.u8(STRING_FIELD).string(element.value());
    }

    @Override
    public int encoding() {
      return RdbCodes.MODULE;
    }

    @Override
    public void writeTo(RdbOutput out) {
      spool.moveTo(out.number(type == ObjectType.BLOOM ? BLOOM : JSON_TEXT));
      out.u8(0);
    }

    @Override
    public void close() {
      spool.close();
    }
  }
}
