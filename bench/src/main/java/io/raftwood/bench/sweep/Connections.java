package io.raftwood.bench.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bench.wire.ResponseFramer;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Connections to one port, with one operation in flight on each. One thread drives all of them, so
 * that the server has the other cores. After an exception they can only be closed.
 */
final class Connections implements Closeable {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int INPUT_BYTES = 65_536;
  private static final int CHECKED_BYTES = 4096;
  private static final int SHOWN_BYTES = 160;

  /** Trees, batches and {@code /redis} have status 200 also if they fail or find nothing. */
  private static final List<String> FAILURES =
      List.of("\"status\":\"fail\"", "\"data\":null", "\"error\":", "\n-");

  private final Port port;
  private final InetSocketAddress address;
  private final boolean reconnects;
  private final Selector selector;
  private final List<Link> links = new ArrayList<>();
  private final ByteBuffer discarded = ByteBuffer.allocate(INPUT_BYTES);
  private String lastReply = "";

  Connections(Port port, int count, boolean reconnects) throws IOException {
    this.port = port;
    this.address = port.address().get();
    this.reconnects = reconnects;
    this.selector = Selector.open();
    while (links.size() < count) {
      links.add(new Link());
    }
  }

  /** Opens one more that subscribes by {@code operation}; what it then receives is discarded. */
  void listen(String operation) throws IOException {
    connect(null, port.encode(operation));
  }

  /**
   * Sends an operation on each connection, and then another after each reply while there are {@code
   * more}.
   *
   * @return their number
   * @throws IOException also if a reply is an error, or says that there is no such record
   */
  long run(Supplier<String> operations, BooleanSupplier more) throws IOException {
    long sent = 0;
    for (Link link : links) {
      link.send(operations.get());
      sent++;
    }
    long done = 0;
    while (done < sent) {
      if (selector.select(TIMEOUT_MILLIS) == 0) {
        throw new IOException("no reply within a minute");
      }
      for (SelectionKey key : selector.selectedKeys()) {
        if (!(key.attachment() instanceof Link link)) {
          read(key, discarded.clear());
        } else if (link.proceed()) {
          done++;
          sent += sendNext(link, operations, more);
        }
      }
      selector.selectedKeys().clear();
    }
    return done;
  }

  /** The beginning of the last reply. */
  String lastReply() {
    return lastReply;
  }

  @Override
  public void close() throws IOException {
    try (selector) {
      for (SelectionKey key : List.copyOf(selector.keys())) {
        key.channel().close();
      }
    }
  }

  private static int sendNext(Link link, Supplier<String> operations, BooleanSupplier more)
      throws IOException {
    if (!more.getAsBoolean()) {
      return 0;
    }
    link.send(operations.get());
    return 1;
  }

  /** Connects, and waits for the beginning of a reply to each of {@code requests}. */
  private SelectionKey connect(Link link, List<String> requests) throws IOException {
    SocketChannel channel = SocketChannel.open();
    try {
      channel.socket().connect(address, TIMEOUT_MILLIS);
      channel.socket().setTcpNoDelay(true);
      channel.socket().setSoTimeout(TIMEOUT_MILLIS);
      List<String> first = new ArrayList<>(requests);
      port.greeting().ifPresent(first::addFirst);
      for (String request : first) {
        channel.write(ISO_8859_1.encode(request));
        int length = channel.socket().getInputStream().read(discarded.array());
        String reply = new String(discarded.array(), 0, Math.max(0, length), ISO_8859_1);
        require(reply.matches("(?s)(HTTP/1.1 200|[+*]).*"), reply);
      }
      return channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, link);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static void read(SelectionKey key, ByteBuffer target) throws IOException {
    if (((SocketChannel) key.channel()).read(target) < 0) {
      throw new EOFException("closed by the server");
    }
  }

  private static void require(boolean good, String reply) throws IOException {
    if (!good) {
      // Of the headers, only Error says why.
      String shown =
          reply.replaceAll("(?m)^(?!Error)[\\w-]+: .*", "").replaceAll("\\s+", " ").strip();
      throw new IOException(
          "refused: " + shown.substring(0, Math.min(shown.length(), SHOWN_BYTES)));
    }
  }

  private final class Link {
    private final ResponseFramer responses = port.responses();
    private final ByteBuffer input = ByteBuffer.allocate(INPUT_BYTES);
    private final StringBuilder reply = new StringBuilder();
    private Optional<SelectionKey> key = Optional.empty();
    private ByteBuffer output = ByteBuffer.allocate(0);
    private int repliesLeft;

    void send(String operation) throws IOException {
      if (key.isEmpty()) {
        key = Optional.of(connect(this, List.of()));
      }
      List<String> requests = port.encode(operation);
      repliesLeft = requests.size();
      output = ByteBuffer.wrap(String.join("", requests).getBytes(ISO_8859_1));
      write(key.orElseThrow());
    }

    /** Writes and reads what it can; whether that has completed the operation. */
    boolean proceed() throws IOException {
      SelectionKey ready = key.orElseThrow();
      if (output.hasRemaining()) {
        write(ready);
      }
      read(ready, input);
      input.flip();
      boolean complete = false;
      while (input.hasRemaining() && takeReply()) {
        complete = --repliesLeft == 0;
      }
      input.compact();
      if (complete && (reconnects || responses.close())) {
        ready.channel().close();
        key = Optional.empty();
      }
      return complete;
    }

    private void write(SelectionKey open) throws IOException {
      ((SocketChannel) open.channel()).write(output);
      open.interestOps(SelectionKey.OP_READ | (output.hasRemaining() ? SelectionKey.OP_WRITE : 0));
    }

    private boolean takeReply() throws IOException {
      int from = input.position();
      boolean complete = responses.scan(input, discarded.clear());
      int length = Math.min(input.position() - from, CHECKED_BYTES - reply.length());
      reply.append(new String(input.array(), from, length, ISO_8859_1));
      if (complete) {
        lastReply = reply.toString();
        reply.setLength(0);
        require(responses.status() == ResponseFramer.OK && !responses.refused(), lastReply);
        require(!port.http() || FAILURES.stream().noneMatch(lastReply::contains), lastReply);
      }
      return complete;
    }
  }
}
