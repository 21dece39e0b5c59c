package io.raftwood.server.redis.connection;

import io.raftwood.memory.ByteBudget;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Input that was read while the request queue was full: parsed, it would take up to a hundred times
 * the memory. It counts as client memory. For one thread.
 */
final class InputBuffer {
  private static final int CHUNK_OVERHEAD = 96;

  private final ByteBudget memory;
  private final Deque<ByteBuffer> chunks = new ArrayDeque<>(0);
  private long bytes;

  InputBuffer(ByteBudget memory) {
    this.memory = memory;
  }

  boolean isEmpty() {
    return chunks.isEmpty();
  }

  long bytes() {
    return bytes;
  }

  /** The other half of the memory is left to the requests that run, and to their replies. */
  boolean mayGrow() {
    return memory.isHalfFree();
  }

  /** Appends a copy of what remains of {@code input}. */
  void add(ByteBuffer input) {
    if (input.hasRemaining()) {
      count(input.remaining() + CHUNK_OVERHEAD);
      chunks.add(ByteBuffer.allocate(input.remaining()).put(input).flip());
    }
  }

  /** Lets {@code parser} consume the oldest chunk, or its beginning. */
  void feed(Consumer<ByteBuffer> parser) {
    parser.accept(chunks.element());
    if (!chunks.element().hasRemaining()) {
      count(-chunks.remove().capacity() - CHUNK_OVERHEAD);
    }
  }

  void clear() {
    chunks.clear();
    count(-bytes);
  }

  private void count(long more) {
    bytes += more;
    memory.adjust(more);
  }
}
