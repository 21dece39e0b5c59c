package io.raftwood.redis.codec;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Family;
import io.raftwood.raft.FlushReport;
import io.raftwood.redis.EncodedReplies;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Command and query results of family {@link Family#REDIS}, format 1, byte by byte in {@code
 * docs/internals/formats}. Pure functions; thread-safe. Tags are never reused.
 */
public final class RedisReplyCodec {
  private static final int NIL = 1;
  private static final int NUMBER = 2;
  private static final int BULK = 3;
  private static final int STATUS = 4;
  private static final int ARRAY = 5;
  private static final int ERROR = 6;
  private static final int DECIMAL = 7;
  private static final int SHAPED = 8;
  private static final int NO_ARRAY = 9;
  private static final int RESP3 = 10;
  private static final int FLUSH_REPORT = 127;

  /** How deep arrays stand within each other, at most. */
  private static final int DEPTH_MAX = RedisLimits.REPLY_DEPTH_MAX;

  /** The elements of a longer array stay encoded. */
  private static final int DECODED_AT_ONCE_MAX = 16_384;

  private static final Shape[] SHAPES = Shape.values();

  private RedisReplyCodec() {}

  public static Bytes encode(RedisReply reply) {
    ByteWriter writer = new ByteWriter(1 + length(reply)).u8(RedisFields.FORMAT);
    return reply.dispatch(new Encoder(writer)).toBytes();
  }

  /** The encoded size, exact except for texts. Presizing saves a copy of a large reply. */
  public static int length(RedisReply reply) {
    if (reply instanceof RedisReply.Bulk bulk) {
      return 1 + ByteWriter.sizedLength(bulk.value());
    }
    if (reply instanceof RedisReply.Array array) {
      return 1 + length(array.replies());
    }
    if (reply instanceof RedisReply.Shaped shaped) {
      return 2 + length(shaped.replies());
    }
    boolean bare = reply instanceof RedisReply.Nil || reply instanceof RedisReply.NoArray;
    return bare ? 1 : 1 + Long.BYTES;
  }

  private static int length(List<RedisReply> replies) {
    int bytes = ByteWriter.varintLength(replies.size());
    for (RedisReply reply : replies) {
      bytes += length(reply);
    }
    return bytes;
  }

  /**
   * Decodes a reply.
   *
   * @throws MalformedBytesException when {@code bytes} are malformed; nothing else is thrown
   */
  public static RedisReply decode(Bytes bytes) {
    ByteReader reader = new ByteReader(bytes);
    int tag = RedisFields.readTag(reader);
    if (tag == FLUSH_REPORT) {
      readReport(reader);
      tag = RedisFields.readTag(reader);
    }
    RedisReply reply = read(bytes, reader, tag, DEPTH_MAX);
    reader.expectEnd();
    return reply;
  }

  /** Puts {@code report} ahead of an encoded reply; {@link #decode} skips it. */
  public static Bytes withReport(FlushReport report, Bytes reply) {
    return new ByteWriter()
        .u8(RedisFields.FORMAT)
        .u8(FLUSH_REPORT)
        .u16(report.flushed())
        .u16(report.refused())
        .u64(report.index())
        .toBytes()
        .concat(reply);
  }

  /** The report ahead of an encoded reply, if it has one. */
  public static Optional<FlushReport> report(Bytes bytes) {
    ByteReader reader = new ByteReader(bytes);
    return RedisFields.readTag(reader) == FLUSH_REPORT
        ? Optional.of(readReport(reader))
        : Optional.empty();
  }

  private static FlushReport readReport(ByteReader reader) {
    return new FlushReport(reader.u16(), reader.u16(), reader.u64());
  }

  private static List<RedisReply> readList(Bytes bytes, ByteReader reader, int depthLeft) {
    if (depthLeft == 0) {
      throw new MalformedBytesException("arrays within more than " + DEPTH_MAX + " others");
    }
    // Each element has at least one byte.
    int count = reader.count(reader.remaining());
    if (count > DECODED_AT_ONCE_MAX) {
      int[] starts = new int[count];
      for (int i = 0; i < count; i++) {
        starts[i] = bytes.length() - reader.remaining();
        read(bytes, reader, reader.u8(), depthLeft - 1);
      }
      return new EncodedReplies(
          starts,
          start ->
              read(bytes, new ByteReader(bytes).skip(start + 1), bytes.at(start), depthLeft - 1));
    }
    List<RedisReply> replies = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      replies.add(read(bytes, reader, reader.u8(), depthLeft - 1));
    }
    return replies;
  }

  private static RedisReply.Shaped readShaped(Bytes bytes, ByteReader reader, int depthLeft) {
    Shape shape = RedisFields.readOne(reader, SHAPES);
    List<RedisReply> replies = readList(bytes, reader, depthLeft);
    if (shape != Shape.SET && replies.size() % 2 != 0) {
      throw new MalformedBytesException("a name without a value");
    }
    return new RedisReply.Shaped(shape, replies);
  }

  private static RedisReply read(Bytes bytes, ByteReader reader, int tag, int depthLeft) {
    return switch (tag) {
      case NIL -> RedisReply.NIL;
      case NO_ARRAY -> RedisReply.NO_ARRAY;
      case NUMBER -> new RedisReply.Number(reader.u64());
      case DECIMAL -> new RedisReply.Decimal(RedisFields.readDouble(reader));
      case BULK -> new RedisReply.Bulk(reader.sized());
      case STATUS -> new RedisReply.Status(reader.text());
      case ARRAY -> new RedisReply.Array(readList(bytes, reader, depthLeft));
      case SHAPED -> readShaped(bytes, reader, depthLeft);
      case ERROR -> new RedisReply.Error(reader.text(), reader.text());
      case RESP3 ->
          new RedisReply.Resp3(
              RedisFields.readOne(reader, RedisReply.Resp3.Type.values()), reader.sized());
      default -> throw new MalformedBytesException("reply " + tag + " is unknown");
    };
  }

  private record Encoder(ByteWriter writer) implements RedisReply.Handler<ByteWriter> {
    @Override
    public ByteWriter nil(RedisReply.Nil reply) {
      return writer.u8(NIL);
    }

    @Override
    public ByteWriter noArray(RedisReply.NoArray reply) {
      return writer.u8(NO_ARRAY);
    }

    @Override
    public ByteWriter number(RedisReply.Number reply) {
      return writer.u8(NUMBER).u64(reply.number());
    }

    @Override
    public ByteWriter decimal(RedisReply.Decimal reply) {
      return RedisFields.writeDouble(writer.u8(DECIMAL), reply.number());
    }

    @Override
    public ByteWriter bulk(RedisReply.Bulk reply) {
      return writer.u8(BULK).sized(reply.value());
    }

    @Override
    public ByteWriter status(RedisReply.Status reply) {
      return writer.u8(STATUS).text(reply.text());
    }

    @Override
    public ByteWriter array(RedisReply.Array reply) {
      return list(writer.u8(ARRAY), reply.replies());
    }

    @Override
    public ByteWriter shaped(RedisReply.Shaped reply) {
      return list(writer.u8(SHAPED).u8(reply.shape().ordinal()), reply.replies());
    }

    private ByteWriter list(ByteWriter begun, List<RedisReply> replies) {
      begun.varint(replies.size());
      replies.forEach(part -> part.dispatch(this));
      return begun;
    }

    @Override
    public ByteWriter resp3(RedisReply.Resp3 reply) {
      return writer.u8(RESP3).u8(reply.type().ordinal()).sized(reply.text());
    }

    @Override
    public ByteWriter error(RedisReply.Error reply) {
      return writer.u8(ERROR).text(reply.code()).text(reply.message());
    }
  }
}
