package io.raftwood.bytes;

/**
 * Thrown when a text cannot be read. The message tells the user the file, the line and what to do.
 */
public final class UnreadableTextException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UnreadableTextException(String message) {
    super(message);
  }

  /** For an I/O error. */
  UnreadableTextException(String message, Throwable cause) {
    super(message, cause);
  }
}
