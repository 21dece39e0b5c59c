package io.raftwood.bench.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A blocking RESP client on one connection. Text is ISO 8859-1, one character per byte, and replies
 * are returned undecoded. Not thread-safe.
 */
public final class RespClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final InputStream in;

  /** Takes over a connected socket, and sets its read timeout to one minute. */
  public RespClient(Socket socket) throws IOException {
    this.socket = socket;
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    in = new BufferedInputStream(socket.getInputStream());
  }

  /** Connects to a port on loopback. */
  public RespClient(int port) throws IOException {
    this(new Socket(InetAddress.getLoopbackAddress(), port));
  }

  /** Sends one request to a port on loopback, over a connection of its own. */
  public static String askOnce(int port, String... arguments) throws IOException {
    try (RespClient client = new RespClient(port)) {
      return client.ask(arguments);
    }
  }

  /** Encodes a request. */
  public static String request(String... arguments) {
    StringBuilder request = new StringBuilder("*" + arguments.length + "\r\n");
    for (String argument : arguments) {
      request.append('$').append(argument.length()).append("\r\n").append(argument).append("\r\n");
    }
    return request.toString();
  }

  /** Sends a request and reads its reply. */
  public String ask(String... arguments) throws IOException {
    return send(request(arguments)).reply();
  }

  /** Sends {@code text} as it is. */
  public RespClient send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    return this;
  }

  /** Half-closes the connection, which ends the server's input. */
  public RespClient endInput() throws IOException {
    socket.shutdownOutput();
    return this;
  }

  /** Whether unread bytes have arrived. */
  public boolean hasInput() throws IOException {
    return in.available() > 0;
  }

  /** Waits for an unread byte; false if none arrives within {@code time}. */
  public boolean awaitInput(Duration time) throws IOException {
    int timeout = socket.getSoTimeout();
    socket.setSoTimeout((int) time.toMillis());
    try {
      in.mark(1);
      bytes(1);
      in.reset();
      return true;
    } catch (SocketTimeoutException e) {
      return false;
    } finally {
      socket.setSoTimeout(timeout);
    }
  }

  /** Reads one reply, including its nested elements. */
  public String reply() throws IOException {
    String line = line();
    long count =
        "$=*%>~".indexOf(line.charAt(0)) < 0 ? 0 : Long.parseLong(line.substring(1).strip());
    StringBuilder reply = new StringBuilder(line);
    switch (line.charAt(0)) {
      case '$', '=' -> reply.append(count < 0 ? "" : bytes((int) count + 2));
      case '*', '%', '>', '~' -> {
        for (long left = line.charAt(0) == '%' ? 2 * count : count; left > 0; left--) {
          reply.append(reply());
        }
      }
      default -> {}
    }
    return reply.toString();
  }

  /** Reads exactly {@code count} bytes. */
  public String bytes(int count) throws IOException {
    byte[] read = in.readNBytes(count);
    if (read.length < count) {
      throw new EOFException("closed after " + new String(read, StandardCharsets.ISO_8859_1));
    }
    return new String(read, StandardCharsets.ISO_8859_1);
  }

  /** Reads until the server closes the connection. */
  public String rest() throws IOException {
    return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
  }

  /** Reads one line, including its CRLF. */
  public String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    int next;
    do {
      next = in.read();
      if (next < 0) {
        throw new EOFException("closed after " + line.toString(StandardCharsets.ISO_8859_1));
      }
      line.write(next);
    } while (next != '\n');
    return line.toString(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
