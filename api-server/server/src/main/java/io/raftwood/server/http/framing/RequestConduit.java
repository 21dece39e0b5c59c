package io.raftwood.server.http.framing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.StreamSourceConduit;

/**
 * Gives Undertow one request at a time, whole heads only, and nothing that is damaged. Without it
 * Undertow
 *
 * <ul>
 *   <li>holds a response back while more bytes than the request's are there;
 *   <li>counts a {@code Content-Length} beyond 64 bits modulo 2^64, and takes the body for
 *       requests;
 *   <li>takes a damaged chunked body for a shorter one;
 *   <li>merges blanks within a header;
 *   <li>refuses an empty line before a request, a {@code Host} with an empty port, and a broken
 *       percent-encoding, which is valid in hustdb's {@code val};
 *   <li>gives no reason for a rejection.
 * </ul>
 *
 * <p>A head that must be refused is replaced by one that Undertow accepts, and {@link #refusal} has
 * the reason. Whole requests that come alone, as nearly all do, are checked in the buffer that they
 * were read into. Confined to the connection's I/O thread.
 */
public final class RequestConduit extends AbstractStreamSourceConduit<StreamSourceConduit> {
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
  private static final int GROWTH = 1024;

  /** Limits consecutive reads of discarded input, so that other connections get their turn. */
  private static final int DROPS_MAX = 16;

  private static final int DROPPED_BYTES = 16_384;

  private enum Stage {
    HEAD,
    BODY,
    /** No further input is parsed as a request. */
    OVER
  }

  private final HeadScanner head;
  private final ChunkScanner chunks = new ChunkScanner();
  private Stage stage = Stage.HEAD;

  /** Bytes of the body that have not come yet, unless it is chunked. */
  private long left;

  private Optional<BadFramingException> refusal = Optional.empty();

  /** Bytes that were received but not passed to Undertow yet. */
  private ByteBuffer held = NOTHING;

  /** The index up to which {@link #held} was validated and may be passed on. */
  private int cleared;

  /** Whether {@link #held} has only an incomplete head. */
  private boolean waits;

  /** Whether Undertow already has the first byte of the head. */
  private boolean begun;

  /** Whether the next read returns 0, even if the client has disconnected. */
  private boolean pauses;

  /** Reads from {@code next}; heads have at most so many bytes and headers. */
  public RequestConduit(StreamSourceConduit next, int headBytesMax, int headersMax) {
    super(next);
    this.head = new HeadScanner(headBytesMax, headersMax);
  }

  /** Why the present request must be refused, if so; the connection must close then. */
  public Optional<BadFramingException> refusal() {
    return refusal;
  }

  /** The present request's target, one character for each byte. */
  public String target() {
    return head.target();
  }

  /** The present request's {@code Idempotency-Key}, byte for byte. */
  public Optional<String> idempotencyKey() {
    return head.known().idempotencyKey();
  }

  /** Whether the present request lacks that header, and has one whose name begins like it. */
  public boolean mayMisspellKey() {
    return head.known().mayMisspellKey();
  }

  /** The browser's metadata for the present request; empty if a program sent it. */
  public Optional<FetchMetadata> browser() {
    return head.known().browser();
  }

  /** Whether the present request's body turned out to be damaged; there is no more of it then. */
  public boolean isBodyDamaged() {
    return chunks.isDamaged();
  }

  /** Whether bytes of a pipelined request have arrived. */
  public boolean hasNext() {
    return held.hasRemaining();
  }

  /** Ends the present request; another one may follow if {@code persistent}. */
  public void expectRequest(boolean persistent) {
    stage = persistent && stage != Stage.OVER ? Stage.HEAD : Stage.OVER;
    waits = false;
    begun = false;
    if (stage == Stage.OVER) {
      held = NOTHING;
      cleared = 0;
    }
  }

  @Override
  public int read(ByteBuffer buffer) throws IOException {
    if (held.position() < cleared) {
      return give(buffer);
    }
    if (stage == Stage.OVER) {
      return drop();
    }
    return held.hasRemaining() ? readHeld(buffer) : readFresh(buffer);
  }

  @Override
  public long read(ByteBuffer[] buffers, int offset, int length) throws IOException {
    for (int i = offset; i < offset + length; i++) {
      if (buffers[i].hasRemaining()) {
        return read(buffers[i]);
      }
    }
    return 0;
  }

  @Override
  public void resumeReads() {
    boolean ready = stage == Stage.HEAD ? !waits : stage == Stage.BODY && lacksBody();
    if (held.hasRemaining() && ready) {
      next.wakeupReads();
    } else {
      next.resumeReads();
    }
  }

  private boolean lacksBody() {
    return head.known().isChunked() ? !chunks.isWhole() : left > 0;
  }

  private int readFresh(ByteBuffer buffer) throws IOException {
    int from = buffer.position();
    int count = next.read(buffer);
    if (count <= 0) {
      return count;
    }
    int body = from;
    if (stage == Stage.HEAD) {
      if (!hasHead(buffer, from, buffer.position())) {
        hold(buffer, from);
        return read(buffer);
      }
      body = head.end() - moveTo(from, buffer, head.disguise(buffer));
    }
    int end = bodyEnd(buffer, body, buffer.position());
    if (end < buffer.position()) {
      hold(buffer, end);
    }
    return end - from;
  }

  /** Moves what begins at {@code begin} to {@code from}; returns by how much. */
  private static int moveTo(int from, ByteBuffer buffer, int begin) {
    int bytes = buffer.position() - begin;
    if (begin > from) {
      buffer.put(from, buffer, begin, bytes);
      buffer.position(from + bytes);
    }
    return begin - from;
  }

  private void hold(ByteBuffer buffer, int from) {
    if (stage == Stage.OVER) {
      buffer.position(from);
      return;
    }
    byte[] rest = new byte[buffer.position() - from];
    buffer.get(from, rest);
    buffer.position(from);
    held = ByteBuffer.wrap(rest);
    cleared = 0;
  }

  /** Whether there is a whole head; else it may have been refused. */
  private boolean hasHead(ByteBuffer bytes, int from, int to) {
    try {
      if (!head.scan(bytes, from, to)) {
        return false;
      }
    } catch (BadFramingException e) {
      refuse(e, to - from >= 5 && bytes.get(from) == 'H' && bytes.get(from + 4) == ' ');
      return false;
    }
    stage = Stage.BODY;
    left = head.known().bodyBytes();
    chunks.begin();
    return true;
  }

  private void refuse(BadFramingException why, boolean withoutBody) {
    refusal = Optional.of(why);
    stage = Stage.OVER;
    String instead = (withoutBody ? "HEAD" : "GET") + " / HTTP/1.1\r\nHost:\r\n\r\n";
    held = ByteBuffer.wrap(instead.getBytes(StandardCharsets.US_ASCII));
    held.position(begun ? 1 : 0);
    cleared = held.limit();
  }

  private int readHeld(ByteBuffer buffer) throws IOException {
    int body = held.position();
    if (stage == Stage.HEAD) {
      while (!hasHead(held, held.position(), held.limit())) {
        int count = stage == Stage.OVER ? 0 : readMore();
        if (count <= 0) {
          return stage == Stage.OVER ? give(buffer) : count < 0 ? count : begin(buffer);
        }
      }
      held.position(head.disguise(held) + (begun ? 1 : 0));
      body = head.end();
    }
    cleared = bodyEnd(held, body, held.limit());
    return give(buffer);
  }

  private int readMore() throws IOException {
    if (held.limit() == held.capacity()) {
      ByteBuffer larger = ByteBuffer.allocate(2 * held.remaining() + GROWTH);
      held = larger.put(held).flip();
      cleared = 0;
    }
    ByteBuffer free = held.duplicate().limit(held.capacity()).position(held.limit());
    int count = next.read(free);
    held.limit(held.limit() + Math.max(0, count));
    return count;
  }

  /** Passes on the first byte of an incomplete head, which starts Undertow's head timeout. */
  private int begin(ByteBuffer buffer) {
    waits = true;
    // Not where the scan found the head to begin: what is held may have moved since.
    while (held.hasRemaining() && HeadScanner.isLineEnd(held.get(held.position()))) {
      held.position(held.position() + 1);
    }
    if (begun || !held.hasRemaining()) {
      return 0;
    }
    begun = true;
    buffer.put(held.get(held.position()));
    return 1;
  }

  /** The index after the last byte that belongs to the present request. */
  private int bodyEnd(ByteBuffer bytes, int from, int to) {
    if (head.known().isChunked()) {
      int end = chunks.scan(bytes, from, to);
      pauses = chunks.isDamaged();
      stage = pauses ? Stage.OVER : stage;
      return end;
    }
    int taken = (int) Math.min(left, to - from);
    left -= taken;
    return from + taken;
  }

  private int give(ByteBuffer buffer) {
    int count = Math.min(cleared - held.position(), buffer.remaining());
    buffer.put(buffer.position(), held, held.position(), count);
    buffer.position(buffer.position() + count);
    held.position(held.position() + count);
    return count;
  }

  /** Discards input, as closing with unread bytes could make the client lose the response. */
  private int drop() throws IOException {
    if (pauses) {
      // Let the body's reader see the damage; at the end of the stream Undertow just closes.
      pauses = false;
      return 0;
    }
    ByteBuffer dropped = ByteBuffer.allocate(DROPPED_BYTES);
    for (int i = 0; i < DROPS_MAX; i++) {
      int count = next.read(dropped.clear());
      if (count <= 0) {
        return count;
      }
    }
    return 0;
  }
}
