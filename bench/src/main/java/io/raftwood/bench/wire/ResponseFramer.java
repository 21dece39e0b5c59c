package io.raftwood.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Finds the ends of the answers on one connection, as cheaply as can be. Not thread-safe. */
public interface ResponseFramer {
  /** What an operation that succeeded has as its {@link #status}. */
  int OK = 200;

  /** What one has that failed, where the protocol has no numbers for that. */
  int FAILED = 500;

  /** Forgets everything: a new connection begins. */
  void reset();

  /**
   * Takes what {@code input} (flipped) holds of the next answer, and nothing behind it; what cannot
   * be understood without more bytes is left in it.
   *
   * @param replies is appended what the server must be told for the connection to go on, a few
   *     bytes
   * @return whether the answer is complete; the next call begins the next one
   * @throws IOException if it cannot be understood
   */
  boolean scan(ByteBuffer input, ByteBuffer replies) throws IOException;

  /** Of the answer that is complete: as of HTTP. */
  int status();

  /** Whether the answer, of whatever status, is a refusal. */
  default boolean refused() {
    return false;
  }

  /** Whether the server closes the connection behind the answer. */
  default boolean close() {
    return false;
  }
}
