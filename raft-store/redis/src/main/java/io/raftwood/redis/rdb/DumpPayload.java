package io.raftwood.redis.rdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.script.Library;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The payload of {@code DUMP} and {@code RESTORE}: one value, a version and a checksum. */
public final class DumpPayload {
  private static final int FOOTER_BYTES = Short.BYTES + Long.BYTES;

  /** A listpack can be larger than its decoded elements, and may hold deleted ones. */
  private static final long EXPANDED_BYTES_MAX = 2L * RestoredValue.BYTES_MAX;

  /** The encoding and the longest length. */
  private static final int HEADER_BYTES_MAX = 6;

  private DumpPayload() {}

  public static Bytes ofString(Bytes value) {
    ByteArrayOutputStream out =
        new ByteArrayOutputStream(HEADER_BYTES_MAX + value.length() + FOOTER_BYTES);
    new RdbOutput(out).u8(RdbCodes.STRING).string(value);
    return sealed(out, RdbVersion.COMMON);
  }

  /** The payload of an object, whose {@code elements} come in the order of a backup. */
  public static Bytes ofObject(ObjectType type, Consumer<Consumer<RdbElement>> elements) {
    try (ValueWriter writer = ValueWriter.of(type, RdbVersion.COMMON, Optional.empty())) {
      elements.accept(writer::add);
      int encoding = writer.encoding();
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      writer.writeTo(new RdbOutput(out).u8(encoding));
      return sealed(out, encoding == RdbCodes.HASH_EXPIRING ? RdbVersion.REDIS : RdbVersion.COMMON);
    }
  }

  /** The payload of {@code FUNCTION DUMP}. */
  public static Bytes ofLibraries(List<Bytes> texts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    texts.forEach(text -> new RdbOutput(out).u8(RdbCodes.FUNCTION).string(text));
    return sealed(out, RdbVersion.COMMON);
  }

  /** Like {@link #decode}, for the texts in a payload of {@code FUNCTION DUMP}. */
  public static List<Bytes> libraries(Bytes payload, LongConsumer growth) {
    RdbInput in = RdbInput.of(payload, checkedEnd(payload), length -> {});
    List<Bytes> texts = new ArrayList<>();
    long weight = 0;
    try {
      while (in.remaining() > 0) {
        if (in.u8() != RdbCodes.FUNCTION) {
          throw RedisSyntaxException.of("given type is not a function");
        }
        RdbInput text = in.openString();
        weight += Math.min(text.remaining(), Library.TOTAL_BYTES_MAX) + Library.OVERHEAD_BYTES;
        if (weight > Library.TOTAL_BYTES_MAX) {
          throw new RedisSyntaxException(Library.TOO_LARGE);
        }
        growth.accept(text.remaining());
        texts.add(text.bytes(text.remaining(), Library.TOTAL_BYTES_MAX).orElseThrow());
      }
      return texts;
    } catch (MalformedBytesException e) {
      throw new RedisSyntaxException(RestoredValue.BAD_FORMAT);
    }
  }

  /** Where the footer begins. */
  private static int checkedEnd(Bytes payload) {
    byte[] bytes = payload.unsafeArray();
    int end = bytes.length - FOOTER_BYTES;
    int summed = end + Short.BYTES;
    if (end < 0 || little(bytes).getLong(summed) != Crc64.update(0, bytes, 0, summed)) {
      throw RedisSyntaxException.of("DUMP payload version or checksum are wrong");
    }
    return end;
  }

  private static Bytes sealed(ByteArrayOutputStream value, RdbVersion version) {
    new RdbOutput(value).u8(version.number).u8(0).little(0);
    byte[] payload = value.toByteArray();
    int end = payload.length - Long.BYTES;
    little(payload).putLong(end, Crc64.update(0, payload, 0, end));
    return Bytes.wrap(payload);
  }

  private static ByteBuffer little(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /**
   * Checks a payload of any version, and converts it to a {@link RestoredValue}.
   *
   * @param growth is told by how many bytes the value grows, before it does; may throw
   * @throws RedisSyntaxException when the payload is invalid or too large; it has the reply
   */
  public static Bytes decode(Bytes payload, LongConsumer growth) {
    byte[] bytes = payload.unsafeArray();
    int end = checkedEnd(payload);
    Decoding decoding = new Decoding(growth);
    RdbInput in = RdbInput.of(payload, end, decoding::expand);
    try (ValueReader reader = new ValueReader(in, little(bytes).getChar(end), Optional.empty())) {
      ValueReader.Encoding encoding = reader.atValue(reader.encoding());
      RestoredValue.begin(decoding.out, encoding.type());
      Optional<String> refusal = reader.read(encoding, decoding::add);
      in.expectEnd();
      if (refusal.isPresent()) {
        throw RedisSyntaxException.of(refusal.get());
      }
      RdbInput.require(decoding.elements > 0, "the value is empty");
      return decoding.out.toBytes();
    } catch (MalformedBytesException e) {
      throw new RedisSyntaxException(RestoredValue.BAD_FORMAT);
    }
  }

  /** Bounds a value while it grows: compression and shared field names can multiply its size. */
  private static final class Decoding {
    private final ByteWriter out = new ByteWriter();
    private final LongConsumer growth;
    private long expanded;
    private long reported;
    private int elements;

    Decoding(LongConsumer growth) {
      this.growth = growth;
    }

    void expand(long length) {
      expanded += length;
      grow(expanded, expanded <= EXPANDED_BYTES_MAX);
    }

    void add(RdbElement element) {
      long size = (long) out.length() + element.length();
      elements++;
      grow(size, size <= RestoredValue.BYTES_MAX && elements <= RestoredValue.ELEMENTS_MAX);
      RestoredValue.add(out, element);
    }

    private void grow(long size, boolean allowed) {
      if (!allowed) {
        throw new RedisSyntaxException(RestoredValue.TOO_LARGE);
      }
      if (size > reported) {
        growth.accept(size - reported);
        reported = size;
      }
    }
  }
}
