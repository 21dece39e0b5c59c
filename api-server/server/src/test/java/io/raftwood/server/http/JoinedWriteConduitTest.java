package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.xnio.conduits.AbstractStreamSinkConduit;
import org.xnio.conduits.StreamSinkConduit;

class JoinedWriteConduitTest {
  private static final String HEAD = "HTTP/1.1 200 OK\r\n\r\n";
  private static final String BODY = "value";

  /** A socket that takes only so many bytes at a time. */
  private static final class Narrow extends AbstractStreamSinkConduit<StreamSinkConduit> {
    private final int most;
    private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
    private int writes;

    Narrow(int most) {
      super(nothing());
      this.most = most;
    }

    /** XNIO wants a conduit behind each; nothing goes there. */
    private static StreamSinkConduit nothing() {
      Class<StreamSinkConduit> type = StreamSinkConduit.class;
      return type.cast(
          Proxy.newProxyInstance(
              type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> null));
    }

    @Override
    public int write(ByteBuffer buffer) {
      writes++;
      int count = Math.min(most, buffer.remaining());
      for (int i = 0; i < count; i++) {
        taken.write(buffer.get());
      }
      return count;
    }

    @Override
    public long write(ByteBuffer[] buffers, int offset, int length) {
      int from = offset;
      while (from < offset + length - 1 && !buffers[from].hasRemaining()) {
        from++;
      }
      return write(buffers[from]);
    }
  }

  @Test
  void everyByteIsWrittenOnceHoweverLittleTheSocketTakes() throws IOException {
    for (int most = 1; most <= HEAD.length() + BODY.length(); most++) {
      Narrow socket = new Narrow(most);
      ByteBuffer head = head(100);
      ByteBuffer body = ByteBuffer.wrap(("xx" + BODY + "yy").getBytes(StandardCharsets.US_ASCII));
      body.position(2).limit(2 + BODY.length());
      long written = write(socket, head, body);

      assertThat(socket.taken.toString(StandardCharsets.US_ASCII)).isEqualTo(HEAD + BODY);
      assertThat(written).isEqualTo(HEAD.length() + BODY.length());
      assertThat(head.limit()).isEqualTo(HEAD.length());
    }
  }

  @Test
  void headAndBodyAreOneWriteIfThereIsRoomBehindTheHead() throws IOException {
    Narrow wide = new Narrow(1000);
    write(wide, head(100), ByteBuffer.wrap(BODY.getBytes(StandardCharsets.US_ASCII)));
    assertThat(wide.writes).isEqualTo(1);

    Narrow other = new Narrow(1000);
    write(
        other, head(HEAD.length() + 2), ByteBuffer.wrap(BODY.getBytes(StandardCharsets.US_ASCII)));
    assertThat(other.writes).isEqualTo(2);
    assertThat(other.taken.toString(StandardCharsets.US_ASCII)).isEqualTo(HEAD + BODY);
  }

  private static ByteBuffer head(int capacity) {
    return ByteBuffer.allocateDirect(capacity).put(HEAD.getBytes(StandardCharsets.US_ASCII)).flip();
  }

  private static long write(Narrow socket, ByteBuffer head, ByteBuffer body) throws IOException {
    JoinedWriteConduit conduit = new JoinedWriteConduit(socket);
    long written = 0;
    while (head.hasRemaining() || body.hasRemaining()) {
      written += conduit.write(new ByteBuffer[] {head, body}, 0, 2);
    }
    return written;
  }
}
