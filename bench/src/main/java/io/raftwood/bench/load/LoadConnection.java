package io.raftwood.bench.load;

import io.raftwood.bench.client.Wire;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.LoadOperation;
import io.raftwood.bench.wire.Requests;
import io.raftwood.bench.wire.ResponseFramer;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One connection with a few requests in flight, driven by its loop's thread. A failure of any
 * method means: {@link #close()} it and {@link #open} it again later.
 */
final class LoadConnection {
  private static final int INPUT_BYTES = 16_384;

  /** Space for greetings and protocol control messages. */
  private static final int OUTPUT_SPARE = 1024;

  private final InetSocketAddress endpoint;
  private final int pipeline;
  private final Requests requests;
  private final ResponseFramer responses;
  private final InFlightRequests inFlight;

  /** What is not sent yet, up to its position. */
  private final ByteBuffer output;

  private final ByteBuffer input = ByteBuffer.allocateDirect(INPUT_BYTES);
  private Optional<SelectionKey> registration = Optional.empty();
  private Wire wire;
  private boolean connecting;
  private long openedAt;
  private int offered;
  private int preloading = -1;

  LoadConnection(InetSocketAddress endpoint, LoadPlan.Workload workload, int pipeline) {
    this.endpoint = endpoint;
    this.pipeline = pipeline;
    this.requests = workload.dialect().requests(endpoint, workload.shape());
    this.responses = workload.dialect().responses(workload.shape());
    this.inFlight = new InFlightRequests(pipeline);
    this.output =
        ByteBuffer.allocateDirect(
            Math.addExact(
                Math.multiplyExact(requestBytes(workload.mix()), pipeline), OUTPUT_SPARE));
  }

  private int requestBytes(LoadMix mix) {
    return Stream.of(mix.first(), mix.second(), mix.preloading())
        .mapToInt(requests::requestBytesMax)
        .max()
        .orElseThrow();
  }

  /** Begins to connect; the selector says when that is done. */
  void open(Selector selector) throws IOException {
    SocketChannel channel = SocketChannel.open();
    try {
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      wire = Wire.to(endpoint, channel);
      registration = Optional.of(channel.register(selector, SelectionKey.OP_CONNECT, this));
      begin();
      // Even when this connects at once the selector reports the channel as connectable.
      channel.connect(endpoint);
    } catch (IOException | RuntimeException e) {
      channel.close();
      registration = Optional.empty();
      throw e;
    }
  }

  private void begin() {
    inFlight.clear();
    responses.reset();
    input.clear();
    output.clear();
    requests.greet(output);
    offered = 0;
    connecting = true;
    openedAt = System.nanoTime();
  }

  InetSocketAddress endpoint() {
    return endpoint;
  }

  boolean isOpen() {
    return registration.isPresent();
  }

  void finishConnect(SelectionKey key) throws IOException {
    ((SocketChannel) key.channel()).finishConnect();
    key.interestOps(SelectionKey.OP_READ);
    connecting = false;
  }

  /** The key that the request in flight preloads; -1 = none. Survives {@link #close()}. */
  int preloading() {
    return preloading;
  }

  /** Marks the following request as preloading {@code key}; -1 = none. */
  void preloading(int key) {
    preloading = key;
  }

  /** Whether no request is in flight. */
  boolean isIdle() {
    return inFlight.count() == 0;
  }

  /** Whether one more request may be in flight. */
  boolean hasCapacity() {
    return inFlight.count() + offered < pipeline;
  }

  /** Reserves pipeline capacity for a request that is not due yet. */
  void offer() {
    offered++;
  }

  /** Releases a reservation of {@link #offer}: its request is due. */
  void accept() {
    offered--;
  }

  /** Appends the request that stores the key being preloaded. */
  void sendFirst(LoadOperation operation, int variant) {
    requests.renderFirst(output, operation, preloading, variant);
    long now = System.nanoTime();
    inFlight.add(now, now);
  }

  /**
   * Appends a request; {@link #flush} sends it.
   *
   * @param variant decides which bytes a value has
   * @param due when it should have been sent, by {@link System#nanoTime}; 0 = now
   */
  void send(LoadOperation operation, long record, int variant, long due) {
    requests.render(output, operation, record, variant);
    long now = System.nanoTime();
    inFlight.add(now, due == 0 ? now : due);
  }

  /** Sends what was appended, or as much as the socket takes. */
  void flush(SelectionKey key) throws IOException {
    output.flip();
    if (output.hasRemaining() || wire.awaited(false) != 0) {
      wire.write(output);
    }
    int interest = SelectionKey.OP_READ | wire.awaited(output.hasRemaining());
    output.compact();
    if (key.interestOps() != interest) {
      key.interestOps(interest);
    }
  }

  /** Whether to read again at once: the selector does not see data that is already buffered. */
  boolean hasMore() {
    return wire.hasMore();
  }

  /** Reads what is there; then {@link #responded} until there is no more. */
  void read() throws IOException {
    if (wire.read(input) < 0) {
      throw new EOFException("closed by the server");
    }
    input.flip();
  }

  /** Whether one more response is complete. */
  boolean responded() throws IOException {
    boolean complete = responses.scan(input, output);
    if (!complete) {
      input.compact();
    }
    if (complete ? inFlight.count() == 0 : !input.hasRemaining()) {
      throw new IOException("an unexpected response");
    }
    return complete;
  }

  /** The status of the complete response. */
  int status() {
    return responses.status();
  }

  /** Whether the complete response has an {@code Error}: trees refuse with status 200. */
  boolean refused() {
    return responses.refused();
  }

  /** Whether the server closes the connection behind the response. */
  boolean ending() {
    return responses.close();
  }

  /**
   * Removes the oldest request in flight, whose response has arrived.
   *
   * @return nanoseconds from when it was due, or else sent, to {@code now}
   */
  long latency(long now) {
    return now - inFlight.remove();
  }

  /** Whether something has been waited for since before {@code time}. */
  boolean overdue(long time) {
    return connecting
        ? openedAt - time < 0
        : inFlight.count() > 0 && inFlight.oldestSentAt() - time < 0;
  }

  void close() {
    try {
      if (registration.isPresent()) {
        registration.get().channel().close();
      }
    } catch (IOException e) {
      // The socket is given up in any case, and the failure that led here has been counted.
    } finally {
      registration = Optional.empty();
      inFlight.clear();
    }
  }
}
