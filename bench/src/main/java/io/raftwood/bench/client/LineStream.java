package io.raftwood.bench.client;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** A streaming HTTP response, read line by line over a connection of its own. Not thread-safe. */
public final class LineStream implements Closeable {
  private final Socket socket = new Socket();
  private final byte[] buffer = new byte[65_536];
  private final Deque<String> waiting = new ArrayDeque<>();
  private final ResponseLines response =
      new ResponseLines(
          (bytes, length) -> waiting.add(new String(bytes, 0, length, StandardCharsets.UTF_8)));

  private LineStream() {}

  /**
   * Sends a {@code GET}.
   *
   * @param target path and query, sent as they are
   * @param accept the header {@code Accept}
   * @param timeout of connecting
   */
  public static LineStream open(
      InetSocketAddress address, String target, String accept, Duration timeout)
      throws IOException {
    LineStream stream = new LineStream();
    try {
      stream.socket.connect(address, Math.toIntExact(timeout.toMillis()));
      String host = address.getHostString() + ":" + address.getPort();
      String head =
          "GET " + target + " HTTP/1.1\r\nHost: " + host + "\r\nAccept: " + accept + "\r\n\r\n";
      stream.socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
      return stream;
    } catch (IOException e) {
      stream.close();
      throw e;
    }
  }

  /**
   * The next line; empty if none comes within {@code wait}, or the response is over.
   *
   * @throws IOException if the response is truncated
   */
  public Optional<String> next(Duration wait) throws IOException {
    long end = System.nanoTime() + wait.toNanos();
    long left = wait.toMillis();
    while (waiting.isEmpty() && !response.ended() && left > 0) {
      receive(left);
      left = (end - System.nanoTime()) / 1_000_000;
    }
    return Optional.ofNullable(waiting.poll());
  }

  private void receive(long millis) throws IOException {
    socket.setSoTimeout(Math.toIntExact(millis));
    InputStream in = socket.getInputStream();
    try {
      int count = in.read(buffer);
      if (count < 0) {
        throw new EOFException("the answer breaks off");
      }
      response.take(ByteBuffer.wrap(buffer, 0, count));
    } catch (SocketTimeoutException e) {
      // No data has arrived.
    }
  }

  /** Whether all lines were returned. */
  public boolean ended() {
    return response.ended() && waiting.isEmpty();
  }

  /** The status; 0 until it has arrived. */
  public int status() {
    return response.begun() ? response.status() : 0;
  }

  /** The header {@code Error}, or empty. */
  public String error() {
    return response.error();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
