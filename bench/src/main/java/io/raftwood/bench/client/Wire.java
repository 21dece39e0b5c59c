package io.raftwood.bench.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;

/** The byte stream of a non-blocking socket, with or without TLS. Not thread-safe. */
public interface Wire {
  /** Writes as much of {@code bytes} as is possible without blocking. */
  void write(ByteBuffer bytes) throws IOException;

  /** Reads what is there into {@code bytes}; -1 at the end. */
  int read(ByteBuffer bytes) throws IOException;

  /** Whether the last read left buffered bytes, which a selector will not report. */
  boolean hasMore();

  /**
   * What the socket must be ready for before {@link #write} can go on; 0 = nothing is left to send.
   *
   * @param unsent whether the caller has more
   */
  int awaited(boolean unsent);

  /** A wire over {@code socket}, which is or will be connected to {@code address}. */
  static Wire to(InetSocketAddress address, SocketChannel socket) throws IOException {
    return address instanceof TlsAddress encrypted
        ? new TlsWire(socket, encrypted)
        : new Plain(socket);
  }

  /** A wire without TLS. */
  record Plain(SocketChannel socket) implements Wire {
    @Override
    public void write(ByteBuffer bytes) throws IOException {
      socket.write(bytes);
    }

    @Override
    public int read(ByteBuffer bytes) throws IOException {
      return socket.read(bytes);
    }

    @Override
    public boolean hasMore() {
      return false;
    }

    @Override
    public int awaited(boolean unsent) {
      return unsent ? SelectionKey.OP_WRITE : 0;
    }
  }
}
