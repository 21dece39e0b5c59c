package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.http.call.LongRequestListener;
import io.raftwood.server.http.call.RequestHead;
import io.raftwood.server.http.call.StreamedResponse;
import io.raftwood.server.http.framing.RequestConduit;
import io.undertow.server.AbstractServerConnection;
import io.undertow.server.HttpServerExchange;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.xnio.ChannelListener;
import org.xnio.channels.StreamSinkChannel;
import org.xnio.conduits.ConduitStreamSourceChannel;

/**
 * A held request with a streamed response. Each piece is written once the client has read the
 * previous one, and a disconnect is noticed although no request is being read. Confined to the I/O
 * thread.
 */
final class StreamingExchange implements StreamedResponse, ChannelListener<StreamSinkChannel> {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final HttpServerExchange exchange;
  private final LongRequestListener holder;
  private final Runnable abort;
  private final ConduitStreamSourceChannel source;
  private final long sinceNanos = System.nanoTime();
  private StreamSinkChannel sink;
  private ByteBuffer rest = NOTHING;
  private boolean flushed = true;
  private long movedNanos;
  private boolean waits;
  private boolean ending;
  private long endingNanos;
  private boolean over;

  /**
   * Starts watching for a disconnect.
   *
   * @param abort ends the request when the client has disconnected
   */
  StreamingExchange(HttpServerExchange exchange, LongRequestListener holder, Runnable abort) {
    this.exchange = exchange;
    this.holder = holder;
    this.abort = abort;
    AbstractServerConnection connection = (AbstractServerConnection) exchange.getConnection();
    this.source = connection.getChannel().getSourceChannel();
    source.setReadListener(this::look);
    // Not through source, which ignores resumeReads after a request with a body.
    RequestHead.conduit(exchange).resumeReads();
  }

  /** A client that closes its side of the connection wants no more of the response. */
  private void look(ConduitStreamSourceChannel channel) {
    RequestConduit requests = RequestHead.conduit(exchange);
    try {
      if (requests.read(ByteBuffer.allocate(1)) < 0) {
        abort.run();
      } else if (requests.hasNext()) {
        // A pipelined request: it stays buffered until this response is complete.
        channel.suspendReads();
      }
    } catch (IOException e) {
      abort.run();
    }
  }

  /** When the request began to be held, in the scale of {@link System#nanoTime}. */
  long sinceNanos() {
    return sinceNanos;
  }

  void tick(boolean draining) {
    holder.tick(draining);
  }

  /** Nanoseconds since {@link #end} was called; 0 before that. */
  long endingFor(long now) {
    return ending ? now - endingNanos : 0;
  }

  /** Begins the response; the head leaves with its first piece. */
  StreamedResponse begin(StreamSinkChannel channel) {
    sink = channel;
    sink.getWriteSetter().set(this);
    return this;
  }

  @Override
  public boolean isReady() {
    return sink != null && flushed && !ending && !over;
  }

  @Override
  public void write(Bytes piece) {
    if (!isReady()) {
      throw new IllegalStateException("the client has not taken the last piece yet");
    }
    rest = ByteBuffer.wrap(piece.unsafeArray());
    flushed = false;
    movedNanos = System.nanoTime();
    pump();
  }

  @Override
  public void end() {
    if (!ending && !over) {
      ending = true;
      endingNanos = System.nanoTime();
      pump();
    }
  }

  @Override
  public long stalledNanos() {
    return flushed || over ? 0 : System.nanoTime() - movedNanos;
  }

  @Override
  public void abort() {
    abort.run();
  }

  @Override
  public void handleEvent(StreamSinkChannel channel) {
    boolean unfinished = !flushed;
    pump();
    if (unfinished && isReady()) {
      holder.taken();
    }
  }

  private void pump() {
    if (over) {
      return;
    }
    try {
      flushed = flushed || writesRest() && sink.flush();
    } catch (IOException e) {
      abort.run();
      return;
    }
    if (!flushed) {
      waits = true;
      sink.resumeWrites();
      return;
    }
    if (waits) {
      waits = false;
      sink.suspendWrites();
    }
    if (ending) {
      release();
      exchange.endExchange();
    }
  }

  private boolean writesRest() throws IOException {
    int end = rest.capacity();
    while (rest.position() < end) {
      rest.limit(Math.min(end, rest.position() + ResponseWriter.CHUNK_BYTES));
      if (sink.write(rest) == 0) {
        return false;
      }
      movedNanos = System.nanoTime();
    }
    rest = NOTHING;
    return true;
  }

  /** Leaves the connection to the next request. */
  void release() {
    if (!over) {
      over = true;
      rest = NOTHING;
      source.suspendReads();
      source.setReadListener(null);
    }
  }

  /** Tells the holder that the request has ended. */
  void finish() {
    release();
    holder.over();
  }
}
