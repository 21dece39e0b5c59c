package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.RespClient;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link RespClient} for one node that decodes replies. It connects on first use, and again after
 * a failure.
 */
final class RedisConnection implements AutoCloseable {
  private final InetSocketAddress node;
  private final int timeoutMillis;
  private Socket socket = new Socket();
  private Optional<RespClient> client = Optional.empty();

  /** Waits for each reply for at most {@code timeout}. */
  RedisConnection(InetSocketAddress node, Duration timeout) {
    this.node = node;
    this.timeoutMillis = (int) timeout.toMillis();
  }

  InetSocketAddress node() {
    return node;
  }

  /** A push message of RESP3. */
  record Push(List<Object> parts) {}

  /** An error reply. */
  record Refusal(String text) {
    /** Whether the command may still take effect. */
    boolean isUnknown() {
      return !text.contains("nothing was done") && !text.startsWith("EXECABORT");
    }
  }

  /**
   * Sends {@code calls} at once; arguments are separated by spaces. Each reply is a number, a
   * string, a list, a {@link Refusal}, or an empty list where there is nothing. Without a
   * connection there is one refusal for all.
   *
   * @throws IOException if not all got a reply: any of them may take effect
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
    connected().send(String.join("\r\n", calls) + "\r\n");
  }

  /** The next reply or message, if it begins within {@code time}. */
  Optional<Object> poll(Duration time) throws IOException {
    return connected().awaitInput(time) ? Optional.of(reply()) : Optional.empty();
  }

  /** Passes on the replies and messages that have arrived; throws once the connection has ended. */
  void drain(Consumer<Object> receiver) throws IOException {
    while (connected().awaitInput(Duration.ofMillis(1))) {
      receiver.accept(reply());
    }
  }

  /** Half-closes the connection. */
  void endOutput() {
    try {
      socket.shutdownOutput();
    } catch (IOException e) {
      // The connection is already closed.
    }
  }

  /** The parts of a reply that is a list of strings. */
  static List<String> strings(Object reply) {
    return ((List<?>) reply).stream().map(String.class::cast).toList();
  }

  private void connect() throws IOException {
    if (client.isPresent()) {
      return;
    }
    socket = new Socket();
    socket.connect(node, timeoutMillis);
    client = Optional.of(new RespClient(socket));
    socket.setSoTimeout(timeoutMillis);
  }

  private RespClient connected() throws IOException {
    return client.orElseThrow(() -> new EOFException("not connected"));
  }

  private Object reply() throws IOException {
    String line = connected().line();
    String rest = line.substring(1).stripTrailing();
    return switch (line.charAt(0)) {
      case '+' -> rest;
      case '-' -> new Refusal(rest);
      case ':' -> Long.parseLong(rest);
      case '$' -> rest.equals("-1") ? Collections.emptyList() : bulk(Integer.parseInt(rest));
      case '_' -> Collections.emptyList();
      case '%' -> list(2 * Integer.parseInt(rest));
      case '>' -> new Push(list(Integer.parseInt(rest)));
      case '*' -> list(Integer.parseInt(rest));
      default -> throw new IOException("no reply of Redis: " + line);
    };
  }

  private String bulk(int length) throws IOException {
    return connected().bytes(length + 2).substring(0, length);
  }

  private List<Object> list(int size) throws IOException {
    List<Object> parts = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      parts.add(reply());
    }
    return parts;
  }

  @Override
  public void close() {
    client = Optional.empty();
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is discarded anyway.
    }
  }
}
