package io.raftwood.server.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplyWriterTest {
  private static final RedisReply NAME = new RedisReply.Bulk(Bytes.utf8("a"));
  private static final RedisReply SCORE = new RedisReply.Decimal(1.5);

  /** What clients see of {@code reply}; line ends are blanks. */
  private static String written(int version, RedisReply reply) throws IOException {
    ReplyWriter writer = new ReplyWriter();
    writer.use(version);
    writer.reply(reply);
    Collected collected = new Collected();
    assertThat(writer.writeTo(collected)).isTrue();
    return collected.bytes.toString(StandardCharsets.ISO_8859_1).replace("\r\n", " ").strip();
  }

  private static void writes(RedisReply reply, String second, String third) throws IOException {
    assertThat(written(2, reply)).isEqualTo(second);
    assertThat(written(3, reply)).isEqualTo(third);
  }

  @Test
  void repliesHaveTheFormsOfTheVersion() throws IOException {
    List<RedisReply> parts = List.of(NAME, SCORE, NAME, SCORE);
    String flat = "*4 $1 a $3 1.5 $1 a $3 1.5";
    writes(SCORE, "$3 1.5", ",1.5");
    writes(new RedisReply.Decimal(Double.NEGATIVE_INFINITY), "$4 -inf", ",-inf");
    writes(RedisReply.NIL, "$-1", "_");
    writes(RedisReply.NO_ARRAY, "*-1", "_");
    writes(new RedisReply.Array(parts), flat, "*4 $1 a ,1.5 $1 a ,1.5");
    writes(new RedisReply.Shaped(Shape.MAP, parts), flat, "%2 $1 a ,1.5 $1 a ,1.5");
    writes(new RedisReply.Shaped(Shape.PAIRS, parts), flat, "*2 *2 $1 a ,1.5 *2 $1 a ,1.5");
    writes(new RedisReply.Shaped(Shape.SET, List.of(NAME)), "*1 $1 a", "~1 $1 a");
  }

  /** Takes all that it is given. */
  private static final class Collected implements GatheringByteChannel {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @Override
    public int write(ByteBuffer source) {
      byte[] taken = new byte[source.remaining()];
      source.get(taken);
      bytes.writeBytes(taken);
      return taken.length;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
      long written = 0;
      for (int i = offset; i < offset + length; i++) {
        written += write(sources[i]);
      }
      return written;
    }

    @Override
    public long write(ByteBuffer[] sources) {
      return write(sources, 0, sources.length);
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {
      // It is memory.
    }
  }
}
