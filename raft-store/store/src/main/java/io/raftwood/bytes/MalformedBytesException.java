package io.raftwood.bytes;

/**
 * Thrown when bytes do not match their format. The caller decides whether that is a client error or
 * a fault.
 */
public final class MalformedBytesException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MalformedBytesException(String message) {
    super(message);
  }
}
