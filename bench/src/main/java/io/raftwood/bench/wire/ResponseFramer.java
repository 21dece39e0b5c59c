package io.raftwood.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Finds the ends of the responses on one connection, as cheaply as can be. Not thread-safe. */
public interface ResponseFramer {
  /** The {@link #status} of a successful operation. */
  int OK = 200;

  /** The {@link #status} of a failure in a protocol without status codes. */
  int FAILED = 500;

  /** Forgets everything: a new connection begins. */
  void reset();

  /**
   * Takes what {@code input} (flipped) holds of the next response, and nothing behind it; what
   * cannot be understood without more bytes is left in it.
   *
   * @param replies is appended what the server must be told for the connection to go on, a few
   *     bytes
   * @return whether the response is complete; the next call begins the next one
   * @throws IOException if it cannot be understood
   */
  boolean scan(ByteBuffer input, ByteBuffer replies) throws IOException;

  /** The status of the complete response, as an HTTP code. */
  int status();

  /** Whether the response, of whatever status, is a refusal. */
  default boolean refused() {
    return false;
  }

  /** Whether the server closes the connection behind the response. */
  default boolean close() {
    return false;
  }
}
