package io.raftwood.server.redis.resp;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** A connection's output buffer. Most large values are not copied. For one thread. */
final class ReplyBytes {
  private static final int CHUNK_MIN = 64;
  private static final int CHUNK_MAX = 16 << 10;
  private static final int COPIED_MAX = 4096;

  /** The line of any number; also enough for all that surrounds a copied string. */
  private static final int HEADER_MAX = 23;

  /**
   * G1 gives an array of half a region or more whole regions, and never moves it. Hundreds of such
   * values would take twice their length, and leave no gap for a larger one. So they are split.
   */
  private static final int CUT_MIN = 256 << 10;

  private static final int CUT_MAX = 4 << 20;
  private static final int PIECE_BYTES = 64 << 10;
  private static final int CHUNKS_AT_ONCE = 64;

  /** The JDK copies all that it is given to native memory, however little the socket takes. */
  private static final int WRITTEN_MAX = 256 << 10;

  private static final ByteBuffer NONE = ByteBuffer.allocate(0);

  /** Filled chunks, ready to be sent. */
  private final Deque<ByteBuffer> ready = new ArrayDeque<>();

  /** The chunk being filled. */
  private ByteBuffer open = NONE;

  private long length;

  /** The next replies are likely as large as the last ones, and are best written in one piece. */
  private int firstChunk = CHUNK_MIN;

  long length() {
    return length;
  }

  /** The memory held: a partly sent chunk counts in full. */
  long held() {
    return ready.isEmpty() ? length : length + ready.element().position();
  }

  void put(byte one) {
    reserve(1).put(one);
    length++;
  }

  void put(Bytes value) {
    put(value.unsafeArray());
  }

  /** Puts bytes that nobody changes afterwards. */
  void put(byte[] bytes) {
    if (bytes.length > COPIED_MAX) {
      close();
      putLong(bytes);
    } else {
      reserve(bytes.length).put(bytes);
    }
    length += bytes.length;
  }

  /** Puts a line of {@code kind} and {@code number}. */
  void putHeader(char kind, long number) {
    byte[] chunk = reserve(HEADER_MAX).array();
    filled(header(kind, number, chunk));
  }

  /** Puts a bulk string; a short one in one step, since a reply may have hundreds. */
  void putBulk(byte[] value) {
    if (value.length > COPIED_MAX) {
      putHeader('$', value.length);
      put(value);
      filled(lineEnd(reserve(2).array(), open.position()));
      return;
    }
    byte[] chunk = reserve(HEADER_MAX + value.length).array();
    int at = header('$', value.length, chunk);
    System.arraycopy(value, 0, chunk, at, value.length);
    filled(lineEnd(chunk, at + value.length));
  }

  private int header(char kind, long number, byte[] chunk) {
    chunk[open.position()] = (byte) kind;
    return lineEnd(chunk, DecimalText.write(number, chunk, open.position() + 1));
  }

  private static int lineEnd(byte[] chunk, int at) {
    chunk[at] = '\r';
    chunk[at + 1] = '\n';
    return at + 2;
  }

  private void filled(int end) {
    length += end - open.position();
    open.position(end);
  }

  private void putLong(byte[] bytes) {
    if (bytes.length < CUT_MIN || bytes.length > CUT_MAX) {
      ready.add(ByteBuffer.wrap(bytes));
      return;
    }
    for (int at = 0; at < bytes.length; at += PIECE_BYTES) {
      int end = Math.min(bytes.length, at + PIECE_BYTES);
      ready.add(ByteBuffer.wrap(Arrays.copyOfRange(bytes, at, end)));
    }
  }

  private ByteBuffer reserve(int bytes) {
    if (open.remaining() < bytes) {
      int capacity = Math.min(CHUNK_MAX, Math.max(firstChunk, 2 * open.capacity()));
      close();
      open = ByteBuffer.allocate(Math.max(bytes, capacity));
    }
    return open;
  }

  private void close() {
    if (open.position() > 0) {
      ready.add(open.flip());
    }
    open = NONE;
  }

  void clear() {
    close();
    ready.clear();
    length = 0;
  }

  /** Removes and returns the first bytes, at most {@code most}. */
  byte[] take(int most) {
    close();
    byte[] taken = new byte[(int) Math.min(most, length)];
    int filled = 0;
    while (filled < taken.length) {
      ByteBuffer chunk = ready.element();
      int count = Math.min(chunk.remaining(), taken.length - filled);
      chunk.get(taken, filled, count);
      filled += count;
      if (!chunk.hasRemaining()) {
        ready.remove();
      }
    }
    length -= filled;
    return taken;
  }

  /** Writes what {@code channel} takes; true if nothing is left. */
  boolean writeTo(GatheringByteChannel channel) throws IOException {
    if (open.position() > 0) {
      firstChunk = (int) Math.min(COPIED_MAX, length + CHUNK_MIN);
    }
    close();
    while (!ready.isEmpty()) {
      long count = writeFront(channel);
      if (count == 0) {
        return false;
      }
      length -= count;
      while (!ready.isEmpty() && !ready.peek().hasRemaining()) {
        ready.remove();
      }
    }
    return true;
  }

  private long writeFront(GatheringByteChannel channel) throws IOException {
    ByteBuffer first = ready.element();
    if (ready.size() > 1 && first.remaining() < WRITTEN_MAX) {
      return channel.write(front());
    }
    int end = first.limit();
    int count = channel.write(first.limit(Math.min(end, first.position() + WRITTEN_MAX)));
    first.limit(end);
    return count;
  }

  /** The first chunks, as far as they may be written at once. */
  private ByteBuffer[] front() {
    List<ByteBuffer> front = new ArrayList<>();
    int bytes = 0;
    for (ByteBuffer chunk : ready) {
      bytes += chunk.remaining();
      if (bytes > WRITTEN_MAX || front.size() == CHUNKS_AT_ONCE) {
        break;
      }
      front.add(chunk);
    }
    return front.toArray(ByteBuffer[]::new);
  }
}
