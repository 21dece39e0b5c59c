package io.raftwood.server.client.port;

import io.raftwood.bytes.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.xnio.channels.StreamSinkChannel;
import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.StreamSourceConduit;

/**
 * Sends a plaintext error to a client that uses a TLS port without TLS, and would not understand a
 * TLS alert. Confined to the connection's I/O thread.
 */
public final class PlaintextRejectionConduit
    extends AbstractStreamSourceConduit<StreamSourceConduit> {
  /** What the {@code Error} header says. */
  static final String ERROR = "https-required";

  private static final String TEXT = "this port speaks HTTPS: use https://\n";

  /** The response to a request of plain HTTP. */
  public static final Bytes USE_HTTPS =
      Bytes.utf8(
          "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nContent-Length: "
              + TEXT.length()
              + "\r\nError: "
              + ERROR
              + "\r\nCache-Control: no-store\r\nConnection: close\r\n\r\n"
              + TEXT);

  private final StreamSinkChannel sink;
  private final Bytes reply;
  private boolean greeted;

  /** Reads from {@code next}; gives {@code reply} to {@code sink}, which nobody has used yet. */
  PlaintextRejectionConduit(StreamSourceConduit next, StreamSinkChannel sink, Bytes reply) {
    super(next);
    this.sink = sink;
    this.reply = reply;
  }

  @Override
  public int read(ByteBuffer buffer) throws IOException {
    int from = buffer.position();
    int count = next.read(buffer);
    if (!greeted && count > 0) {
      greeted = true;
      // Text begins with a printable character, a record of TLS never does.
      if (buffer.get(from) >= ' ') {
        sink.write(ByteBuffer.wrap(reply.unsafeArray()));
        throw new IOException("a request in the clear");
      }
    }
    return count;
  }
}
