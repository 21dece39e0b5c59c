package io.raftwood.bench.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLParameters;

/** A {@link Wire} with TLS. The first reads and writes perform the handshake. */
final class TlsWire implements Wire {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final SocketChannel socket;
  private final SSLEngine engine;

  /** Encrypted, to be written from its start to its position. */
  private final ByteBuffer sending;

  /** Encrypted, from its start to its position. */
  private final ByteBuffer received;

  /** Decrypted and not taken yet, from its position to its limit. */
  private final ByteBuffer clear;

  private boolean ended;

  TlsWire(SocketChannel socket, TlsAddress address) throws IOException {
    this.socket = socket;
    engine = address.context().createSSLEngine(address.getHostString(), address.getPort());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    engine.beginHandshake();
    int record = engine.getSession().getPacketBufferSize();
    sending = ByteBuffer.allocateDirect(2 * record);
    received = ByteBuffer.allocateDirect(2 * record);
    clear = ByteBuffer.allocateDirect(engine.getSession().getApplicationBufferSize()).limit(0);
  }

  @Override
  public void write(ByteBuffer bytes) throws IOException {
    while (!greeted() && !clear.hasRemaining()) {
      if (!advance()) {
        return;
      }
    }
    while (sent() && bytes.hasRemaining()) {
      engine.wrap(bytes, sending);
    }
  }

  @Override
  public int read(ByteBuffer bytes) throws IOException {
    int before = bytes.position();
    while (bytes.hasRemaining() && hasClear(bytes.position() == before)) {
      int count = Math.min(bytes.remaining(), clear.remaining());
      bytes.put(bytes.position(), clear, clear.position(), count);
      bytes.position(bytes.position() + count);
      clear.position(clear.position() + count);
    }
    int count = bytes.position() - before;
    return count == 0 && ended ? -1 : count;
  }

  /**
   * Whether decrypted bytes have arrived, or may have. Reads the socket only for the {@code first}
   * bytes or the rest of a record, since finding it empty would cost each response another system
   * call.
   */
  private boolean hasClear(boolean first) throws IOException {
    return clear.hasRemaining() || ((first || received.position() > 0) && advance());
  }

  @Override
  public boolean hasMore() {
    return clear.hasRemaining();
  }

  @Override
  public int awaited(boolean unsent) {
    if (sending.position() > 0) {
      return SelectionKey.OP_WRITE;
    }
    return !unsent ? 0 : greeted() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ;
  }

  private boolean greeted() {
    return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
  }

  /** Performs the next step that TLS requires; false if none is possible now. */
  private boolean advance() throws IOException {
    HandshakeStatus wanted = engine.getHandshakeStatus();
    if (wanted == HandshakeStatus.NEED_TASK) {
      for (Runnable task = engine.getDelegatedTask(); task != null; ) {
        task.run();
        task = engine.getDelegatedTask();
      }
      return true;
    }
    if (wanted == HandshakeStatus.NEED_WRAP && !ended) {
      engine.wrap(NOTHING, sending);
      return sent();
    }
    return !ended && (received.position() > 0 ? decrypt() : receive());
  }

  private boolean decrypt() throws IOException {
    received.flip();
    clear.clear();
    SSLEngineResult result;
    try {
      result = engine.unwrap(received, clear);
    } finally {
      received.compact();
      clear.flip();
    }
    ended |= result.getStatus() == SSLEngineResult.Status.CLOSED;
    return result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW ? receive() : !ended;
  }

  private boolean receive() throws IOException {
    int count = socket.read(received);
    ended |= count < 0;
    return count > 0;
  }

  /** Writes the encrypted bytes; true if all were sent. */
  private boolean sent() throws IOException {
    sending.flip();
    try {
      socket.write(sending);
    } finally {
      sending.compact();
    }
    return sending.position() == 0;
  }
}
