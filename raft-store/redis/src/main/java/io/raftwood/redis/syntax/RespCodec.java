package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.RedisReply;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A minimal RESP2 client for calls to another server. Blocks. For one thread. */
public final class RespCodec {
  /** Stands for a string that is longer than any value here. It is not kept in memory. */
  public static final RedisReply TOO_LONG = RedisReply.Error.of("a string that is too long");

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int DEPTH_MAX = 16;

  private final DataInputStream in;
  private final OutputStream out;

  public RespCodec(InputStream in, OutputStream out) {
    this.in = new DataInputStream(new BufferedInputStream(in, BUFFER_BYTES));
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
  }

  /** The replies to {@code calls}, which are all sent before the first reply is read. */
  public List<RedisReply> call(List<List<Bytes>> calls) throws IOException {
    send(calls);
    return replies(calls.size(), 0);
  }

  /** Builds a command. Arguments other than {@link Bytes} are converted to text. */
  public static List<Bytes> command(Object... arguments) {
    return Stream.of(arguments)
        .map(argument -> argument instanceof Bytes bytes ? bytes : Bytes.utf8(argument.toString()))
        .toList();
  }

  /** {@code calls} as they are sent. */
  public static Bytes encode(List<List<Bytes>> calls) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new RespCodec(InputStream.nullInputStream(), bytes).send(calls);
    return Bytes.wrap(bytes.toByteArray());
  }

  /** The first {@code count} replies of {@code in}. */
  public static List<RedisReply> decode(InputStream in, int count) throws IOException {
    return new RespCodec(in, OutputStream.nullOutputStream()).replies(count, 0);
  }

  private void send(List<List<Bytes>> calls) throws IOException {
    for (List<Bytes> arguments : calls) {
      writeLine("*" + arguments.size());
      for (Bytes argument : arguments) {
        writeLine("$" + argument.length());
        out.write(argument.unsafeArray());
        writeLine("");
      }
    }
    out.flush();
  }

  private void writeLine(String text) throws IOException {
    out.write((text + "\r\n").getBytes(StandardCharsets.US_ASCII));
  }

  private List<RedisReply> replies(long count, int depth) throws IOException {
    require(count >= 0 && depth <= DEPTH_MAX);
    List<RedisReply> replies = new ArrayList<>();
    while (replies.size() < count) {
      replies.add(reply(depth));
    }
    return replies;
  }

  private RedisReply reply(int depth) throws IOException {
    switch (in.readUnsignedByte()) {
      case '+':
        return new RedisReply.Status(line());
      case '-':
        String[] error = line().split(" ", 2);
        return new RedisReply.Error(error[0], error.length > 1 ? error[1] : "");
      case ':':
        return new RedisReply.Number(number());
      case '$':
        long length = number();
        return length == -1 ? RedisReply.NIL : bulk(length);
      case '*':
        long count = number();
        return count == -1 ? RedisReply.NO_ARRAY : new RedisReply.Array(replies(count, depth + 1));
      default:
        throw strange();
    }
  }

  private RedisReply bulk(long length) throws IOException {
    require(length >= 0);
    RedisReply reply = TOO_LONG;
    if (length > KvLimits.FIRST_VALUE_BYTES_MAX) {
      in.skipNBytes(length);
    } else {
      byte[] bytes = new byte[(int) length];
      in.readFully(bytes);
      reply = new RedisReply.Bulk(Bytes.wrap(bytes));
    }
    require(line().isEmpty());
    return reply;
  }

  private long number() throws IOException {
    try {
      return Long.parseLong(line());
    } catch (NumberFormatException e) {
      throw strange();
    }
  }

  private String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.readUnsignedByte(); next != '\r'; next = in.readUnsignedByte()) {
      // An error may quote a key.
      require(line.size() < 2 * KvLimits.KEY_BYTES_MAX);
      line.write(next);
    }
    require(in.readUnsignedByte() == '\n');
    return line.toString(StandardCharsets.UTF_8);
  }

  private static void require(boolean right) throws IOException {
    if (!right) {
      throw strange();
    }
  }

  private static IOException strange() {
    return new IOException("the reply is not RESP");
  }
}
