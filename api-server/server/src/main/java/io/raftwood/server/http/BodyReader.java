package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestHead;
import io.undertow.connector.PooledByteBuffer;
import io.undertow.io.IoCallback;
import io.undertow.io.Sender;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http.HttpContinue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.xnio.ChannelListener;
import org.xnio.channels.StreamSourceChannel;

/**
 * Reads one request's body as it arrives, without blocking, within the size limit of a body and the
 * budget shared by all bodies. A body that the route does not take, or that the budget refuses, is
 * read and dropped, so that the connection's framing stays right. Confined to the I/O thread.
 */
final class BodyReader implements ChannelListener<StreamSourceChannel>, IoCallback {
  private static final int FIRST_CAPACITY = 4096;

  /** Receives the result of the read. */
  interface Sink {
    /** The whole {@link #body} has arrived. */
    void bodyComplete();

    /** The body was rejected or could not be read. */
    void bodyRefused(Reply why);
  }

  private final HttpServerExchange exchange;
  private final int bytesMax;
  private final ByteBudget budget;
  private final Sink sink;
  private StreamSourceChannel channel;
  private byte[] kept = new byte[0];
  private Bytes body = Bytes.EMPTY;
  private boolean keeps;
  private boolean overBudget;
  private int received;
  private long admitted;
  private long lastByteNanos = System.nanoTime();

  /** Reads the body of {@code exchange}, which has one; keeps it if {@code keeps}. */
  BodyReader(
      HttpServerExchange exchange, int bytesMax, ByteBudget budget, boolean keeps, Sink sink) {
    this.exchange = exchange;
    this.bytesMax = bytesMax;
    this.budget = budget;
    this.keeps = keeps;
    this.sink = sink;
  }

  /** Starts reading; the sink may be called before this returns. */
  void start() {
    long announced = exchange.getRequestContentLength();
    if (announced > bytesMax) {
      sink.bodyRefused(Reply.of(Outcome.BODY_TOO_LARGE));
      return;
    }
    if (keeps && announced > 0) {
      admit(announced);
    }
    channel = exchange.getRequestChannel();
    if (HttpContinue.requiresContinueResponse(exchange)) {
      HttpContinue.sendContinueResponse(exchange, this);
    } else {
      handleEvent(channel);
    }
  }

  /** The body; empty until it is complete, and if it is not kept. */
  Bytes body() {
    return body;
  }

  /** When the last byte came, in the scale of {@link System#nanoTime}. */
  long lastByteNanos() {
    return lastByteNanos;
  }

  /** Drops the {@link #body} once it is no longer needed. */
  void forget() {
    body = Bytes.EMPTY;
    kept = Bytes.EMPTY.unsafeArray();
  }

  /** Releases the body's share of the budget. */
  void release() {
    budget.release(admitted);
    admitted = 0;
  }

  @Override
  public void onComplete(HttpServerExchange ignored, Sender sender) {
    handleEvent(channel);
  }

  @Override
  public void onException(HttpServerExchange ignored, Sender sender, IOException failure) {
    sink.bodyRefused(Reply.of(Outcome.MALFORMED_REQUEST, "body"));
  }

  @Override
  public void handleEvent(StreamSourceChannel source) {
    try (PooledByteBuffer pooled = exchange.getConnection().getByteBufferPool().allocate()) {
      pump(source, pooled.getBuffer());
    } catch (IOException e) {
      source.suspendReads();
      sink.bodyRefused(Reply.of(Outcome.MALFORMED_REQUEST, "body"));
    }
  }

  private void pump(StreamSourceChannel source, ByteBuffer buffer) throws IOException {
    while (true) {
      buffer.clear();
      int count = source.read(buffer);
      if (count == 0) {
        if (RequestHead.conduit(exchange).isBodyDamaged()) {
          throw new IOException("damaged chunks");
        }
        source.getReadSetter().set(this);
        source.resumeReads();
        return;
      }
      if (count < 0) {
        source.suspendReads();
        finish();
        return;
      }
      lastByteNanos = System.nanoTime();
      if (count > bytesMax - received) {
        source.suspendReads();
        sink.bodyRefused(Reply.of(Outcome.BODY_TOO_LARGE));
        return;
      }
      if (keeps) {
        keep(buffer.flip());
      }
      received += count;
    }
  }

  private void finish() {
    if (overBudget) {
      sink.bodyRefused(Reply.of(Outcome.OVERLOADED));
      return;
    }
    if (keeps) {
      body = Bytes.wrap(kept.length == received ? kept : Arrays.copyOf(kept, received));
    }
    sink.bodyComplete();
  }

  private void keep(ByteBuffer buffer) {
    int needed = received + buffer.remaining();
    if (needed > kept.length) {
      int capacity =
          Math.max(needed, Math.min(capacityMax(), Math.max(FIRST_CAPACITY, 2 * needed)));
      if (capacity > admitted) {
        admit(capacity - admitted);
      }
      if (!keeps) {
        return;
      }
      kept = Arrays.copyOf(kept, capacity);
    }
    buffer.get(kept, received, buffer.remaining());
  }

  /** The buffer never needs to exceed the announced {@code Content-Length}. */
  private int capacityMax() {
    long announced = exchange.getRequestContentLength();
    return announced > 0 ? (int) announced : bytesMax;
  }

  private void admit(long bytes) {
    if (budget.tryAcquire(bytes, admitted + bytes)) {
      admitted += bytes;
    } else {
      overBudget = true;
      keeps = false;
      kept = new byte[0];
      release();
    }
  }
}
