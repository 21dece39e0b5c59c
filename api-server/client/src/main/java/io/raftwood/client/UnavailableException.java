package io.raftwood.client;

/**
 * No node could serve a call in time, or the thread was interrupted, in which case its status is
 * still set. The call has changed nothing, and is safe to repeat.
 */
public final class UnavailableException extends RaftwoodException {
  private static final long serialVersionUID = 1L;

  UnavailableException(String message) {
    super(message);
  }

  static UnavailableException interrupted() {
    Thread.currentThread().interrupt();
    return new UnavailableException("interrupted");
  }
}
