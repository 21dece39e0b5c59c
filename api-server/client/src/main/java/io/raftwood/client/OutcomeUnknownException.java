package io.raftwood.client;

/**
 * A write may have taken effect, or may still do so. Repeating the call could apply it twice. If
 * the thread was interrupted, its status is still set.
 */
public final class OutcomeUnknownException extends RaftwoodException {
  private static final long serialVersionUID = 1L;

  OutcomeUnknownException(String message) {
    super(message);
  }
}
