package io.raftwood.server.client.port;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.xnio.conduits.AbstractStreamSinkConduit;
import org.xnio.conduits.StreamSinkConduit;

/**
 * Can hide a failed write from TLS, which would close the socket and lose the input that is still
 * in it. TLS writes one buffer at a time. Confined to the connection's I/O thread.
 */
final class FailedWritesConduit extends AbstractStreamSinkConduit<StreamSinkConduit> {
  private Optional<Runnable> listener = Optional.empty();

  FailedWritesConduit(StreamSinkConduit socket) {
    super(socket);
  }

  /** From now on a failed write drops its bytes, and runs {@code failed}. */
  void divertTo(Runnable failed) {
    listener = Optional.of(failed);
  }

  @Override
  public int write(ByteBuffer bytes) throws IOException {
    try {
      return next.write(bytes);
    } catch (IOException e) {
      listener.orElseThrow(() -> e).run();
      int dropped = bytes.remaining();
      bytes.position(bytes.limit());
      return dropped;
    }
  }
}
