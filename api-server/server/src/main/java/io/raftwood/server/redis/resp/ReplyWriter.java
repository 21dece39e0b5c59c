package io.raftwood.server.redis.resp;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import java.io.IOException;
import java.nio.channels.GatheringByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Encodes replies in the client's protocol version, and buffers them. For one thread. */
public final class ReplyWriter {
  /** The version that a connection begins with. */
  public static final int FIRST_VERSION = 2;

  public static final int NEWEST_VERSION = 3;

  private static final byte[] LINE_END = {'\r', '\n'};
  private static final Bytes OK = Bytes.utf8("+OK\r\n");
  private static final Bytes NO_BULK = Bytes.utf8("$-1\r\n");
  private static final Bytes NO_ARRAY = Bytes.utf8("*-1\r\n");
  private static final Bytes NULL = Bytes.utf8("_\r\n");
  private static final String TEXT_FORMAT = "txt:";

  private final ReplyBytes bytes = new ReplyBytes();
  private final RedisReply.Handler<Void> forms = new StoreReplies();
  private final Consumer<String> errors;
  private int version = FIRST_VERSION;

  public ReplyWriter() {
    this(code -> {});
  }

  /** {@code errors} receives the code of each error reply. */
  public ReplyWriter(Consumer<String> errors) {
    this.errors = errors;
  }

  /** Encodes {@code reply}, which must never change, once for all clients. */
  public static RespReply constant(RespReply reply) {
    byte[] first = encoded(reply, FIRST_VERSION);
    byte[] newest = encoded(reply, NEWEST_VERSION);
    return out -> out.bytes.put(out.version < NEWEST_VERSION ? first : newest);
  }

  private static byte[] encoded(RespReply reply, int version) {
    ReplyWriter out = new ReplyWriter();
    out.use(version);
    reply.writeTo(out);
    return out.bytes.take(Integer.MAX_VALUE);
  }

  /** From now on replies have the forms of {@code version}, 2 or 3. */
  public void use(int version) {
    this.version = version;
  }

  /** The number of unsent bytes. */
  public long length() {
    return bytes.length();
  }

  /** The memory held by unsent bytes: a partly sent large value counts in full. */
  public long held() {
    return bytes.held();
  }

  /** Writes what {@code channel} takes; true if nothing is left. */
  public boolean writeTo(GatheringByteChannel channel) throws IOException {
    return bytes.writeTo(channel);
  }

  /** Drops the bytes that have not been sent. */
  public void clear() {
    bytes.clear();
  }

  /** Removes and returns the next bytes, at most {@code most}. */
  public Bytes take(int most) {
    return Bytes.wrap(bytes.take(most));
  }

  public void reply(RedisReply reply) {
    reply.dispatch(forms);
  }

  /** Writes a simple string, which must have no line breaks. */
  public void status(String text) {
    if (text.equals("OK")) {
      bytes.put(OK);
    } else {
      line('+', text);
    }
  }

  /** Writes an error; line breaks are replaced by spaces. */
  public void error(String code, String message) {
    errors.accept(code);
    line('-', new RedisReply.Error(code, message).line().replaceAll("[\\r\\n]", " "));
  }

  /** Writes bytes that have their own framing. */
  public void raw(Bytes framed) {
    bytes.put(framed);
  }

  public void number(long number) {
    header(':', number);
  }

  public void bulk(Bytes value) {
    bytes.putBulk(value.unsafeArray());
  }

  public void bulk(String value) {
    bulk(Bytes.utf8(value));
  }

  /** Writes a verbatim string, or a bulk string in RESP2. */
  public void text(String text) {
    if (version < NEWEST_VERSION) {
      bulk(text);
      return;
    }
    Bytes marked = Bytes.utf8(TEXT_FORMAT + text);
    header('=', marked.length());
    bytes.put(marked);
    bytes.put(LINE_END);
  }

  /** Writes a null bulk string. */
  public void nil() {
    bytes.put(version < NEWEST_VERSION ? NO_BULK : NULL);
  }

  /** Writes a null array. */
  public void noArray() {
    bytes.put(version < NEWEST_VERSION ? NO_ARRAY : NULL);
  }

  /** The beginning of an array; {@code size} replies follow. */
  public void array(int size) {
    header('*', size);
  }

  /** The beginning of a map; {@code size} names follow, each with its value. */
  public void map(int size) {
    if (version < NEWEST_VERSION) {
      header('*', 2L * size);
    } else {
      header('%', size);
    }
  }

  /** The beginning of a set; {@code size} members follow. */
  public void set(int size) {
    header(version < NEWEST_VERSION ? '*' : '~', size);
  }

  /** The beginning of a push message; {@code size} replies follow. */
  public void push(int size) {
    header(version < NEWEST_VERSION ? '*' : '>', size);
  }

  private void header(char kind, long number) {
    bytes.putHeader(kind, number);
  }

  private void line(char kind, String text) {
    bytes.put((byte) kind);
    bytes.put(text.getBytes(StandardCharsets.UTF_8));
    bytes.put(LINE_END);
  }

  /** Encodes the store's replies. */
  private final class StoreReplies implements RedisReply.Handler<Void> {
    @Override
    public Void nil(RedisReply.Nil reply) {
      ReplyWriter.this.nil();
      return null;
    }

    @Override
    public Void noArray(RedisReply.NoArray reply) {
      ReplyWriter.this.noArray();
      return null;
    }

    @Override
    public Void number(RedisReply.Number reply) {
      ReplyWriter.this.number(reply.number());
      return null;
    }

    @Override
    public Void decimal(RedisReply.Decimal reply) {
      String text = RedisDoubles.text(reply.number());
      if (version < NEWEST_VERSION) {
        ReplyWriter.this.bulk(text);
      } else {
        line(',', text);
      }
      return null;
    }

    @Override
    public Void bulk(RedisReply.Bulk reply) {
      ReplyWriter.this.bulk(reply.value());
      return null;
    }

    @Override
    public Void status(RedisReply.Status reply) {
      ReplyWriter.this.status(reply.text());
      return null;
    }

    @Override
    public Void array(RedisReply.Array reply) {
      ReplyWriter.this.array(reply.replies().size());
      reply.replies().forEach(ReplyWriter.this::reply);
      return null;
    }

    @Override
    public Void shaped(RedisReply.Shaped reply) {
      List<RedisReply> parts = reply.replies();
      boolean inPairs = reply.shape() == (version >= NEWEST_VERSION ? Shape.PAIRS : Shape.KEYED);
      switch (reply.shape()) {
        case MAP -> map(parts.size() / 2);
        case SET -> set(parts.size());
        case KEYED -> {
          if (inPairs) {
            ReplyWriter.this.array(parts.size() / 2);
          } else {
            map(parts.size() / 2);
          }
        }
        case PAIRS -> ReplyWriter.this.array(inPairs ? parts.size() / 2 : parts.size());
        case BY_PROTOCOL -> parts = List.of(ownForm(parts));
      }
      for (int i = 0; i < parts.size(); i++) {
        if (inPairs && i % 2 == 0) {
          ReplyWriter.this.array(2);
        }
        ReplyWriter.this.reply(parts.get(i));
      }
      return null;
    }

    private RedisReply ownForm(List<RedisReply> byProtocol) {
      return byProtocol.get(version < NEWEST_VERSION ? 0 : 1);
    }

    @Override
    public Void resp3(RedisReply.Resp3 reply) {
      Bytes text = reply.text();
      if (version < NEWEST_VERSION) {
        switch (reply.type()) {
          case BOOLEAN -> ReplyWriter.this.number(text.at(0) == 't' ? 1 : 0);
          case VERBATIM -> ReplyWriter.this.bulk(text.slice(TEXT_FORMAT.length()));
          case DOUBLE, BIG_NUMBER -> ReplyWriter.this.bulk(text);
        }
        return null;
      }
      switch (reply.type()) {
        case BOOLEAN -> bytes.put((byte) '#');
        case DOUBLE -> bytes.put((byte) ',');
        case BIG_NUMBER -> bytes.put((byte) '(');
        case VERBATIM -> header('=', text.length());
      }
      bytes.put(text);
      bytes.put(LINE_END);
      return null;
    }

    @Override
    public Void error(RedisReply.Error reply) {
      ReplyWriter.this.error(reply.code(), reply.message());
      return null;
    }
  }
}
