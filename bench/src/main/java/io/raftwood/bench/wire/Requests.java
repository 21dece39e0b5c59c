package io.raftwood.bench.wire;

import java.nio.ByteBuffer;

/**
 * Renders the requests of one connection from parts made beforehand. Not thread-safe. An operation
 * that the protocol does not have is an {@link IllegalArgumentException}.
 */
public interface Requests {
  /** How large a buffer every request of {@code operation} fits into. */
  int requestBytesMax(LoadOperation operation);

  /** Appends what a new connection begins with; the first request may follow at once. */
  default void greet(ByteBuffer target) {}

  /** Appends a request; {@code variant} decides which bytes a value has. */
  void render(ByteBuffer target, LoadOperation operation, long key, int variant);

  /** Appends the request that creates a key that does not exist yet. */
  default void renderFirst(ByteBuffer target, LoadOperation operation, long key, int variant) {
    render(target, operation, key, variant);
  }
}
