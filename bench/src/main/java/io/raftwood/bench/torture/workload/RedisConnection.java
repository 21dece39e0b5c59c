package io.raftwood.bench.torture.workload;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A client of Redis at one node. It connects when it is asked, and again after a failure. */
final class RedisConnection implements AutoCloseable {
  private final InetSocketAddress node;
  private final int timeoutMillis;
  private Socket socket = new Socket();
  private DataInputStream replies = new DataInputStream(DataInputStream.nullInputStream());

  /** Waits for each reply for at most {@code timeout}. */
  RedisConnection(InetSocketAddress node, Duration timeout) {
    this.node = node;
    this.timeoutMillis = (int) timeout.toMillis();
  }

  /** An error that the server answered. */
  record Refusal(String text) {
    /** Whether the call may take effect all the same. */
    boolean isUnknown() {
      return !text.contains("nothing was done") && !text.startsWith("EXECABORT");
    }
  }

  /**
   * Sends {@code calls} at once; words are separated by spaces. Each reply is a number, a string, a
   * list, a {@link Refusal}, or an empty list where there is nothing. Without a connection there is
   * one refusal for all.
   *
   * @throws IOException when not all were answered: any of them may take effect
   */
  List<Object> ask(String... calls) throws IOException {
    try {
      connect();
    } catch (IOException e) {
      close();
      return List.of(new Refusal("no connection, nothing was done: " + e));
    }
    try {
      send(calls);
      List<Object> replies = new ArrayList<>();
      for (int i = 0; i < calls.length; i++) {
        replies.add(reply());
      }
      return replies;
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Sends {@code calls}, whose replies are for {@link #poll}. */
  void send(String... calls) throws IOException {
    connect();
    String lines = String.join("\r\n", calls) + "\r\n";
    socket.getOutputStream().write(lines.getBytes(StandardCharsets.US_ASCII));
  }

  /** The next reply or message, if it begins within {@code time}. */
  Optional<Object> poll(Duration time) throws IOException {
    socket.setSoTimeout((int) time.toMillis());
    try {
      replies.mark(1);
      replies.readByte();
      replies.reset();
    } catch (SocketTimeoutException e) {
      return Optional.empty();
    } finally {
      socket.setSoTimeout(timeoutMillis);
    }
    return Optional.of(reply());
  }

  /** Tells the node that nothing more will be sent. */
  void endOutput() {
    try {
      socket.shutdownOutput();
    } catch (IOException e) {
      // It has ended already.
    }
  }

  /** The parts of a reply that is a list of strings. */
  static List<String> strings(Object reply) {
    return ((List<?>) reply).stream().map(String.class::cast).toList();
  }

  private void connect() throws IOException {
    if (socket.isConnected() && !socket.isClosed()) {
      return;
    }
    socket = new Socket();
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(timeoutMillis);
    socket.connect(node, timeoutMillis);
    replies = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  private Object reply() throws IOException {
    String line = line();
    String rest = line.substring(1);
    return switch (line.charAt(0)) {
      case '+' -> rest;
      case '-' -> new Refusal(rest);
      case ':' -> Long.parseLong(rest);
      case '$' -> rest.equals("-1") ? Collections.emptyList() : bulk(Integer.parseInt(rest));
      case '*' -> list(Integer.parseInt(rest));
      default -> throw new IOException("no reply of Redis: " + line);
    };
  }

  private String bulk(int length) throws IOException {
    byte[] bytes = new byte[length];
    replies.readFully(bytes);
    line();
    return new String(bytes, StandardCharsets.US_ASCII);
  }

  private List<Object> list(int size) throws IOException {
    List<Object> parts = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      parts.add(reply());
    }
    return parts;
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    int next = replies.read();
    while (next >= 0 && next != '\n') {
      line.append((char) next);
      next = replies.read();
    }
    if (next < 0) {
      throw new EOFException("the node has ended the connection");
    }
    return line.substring(0, Math.max(0, line.length() - 1));
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // It is given up.
    }
  }
}
