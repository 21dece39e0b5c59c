package io.raftwood.server.redis.resp;

/** A violation of the protocol, after which the start of the next request cannot be found. */
public final class ProtocolException extends Exception {
  private static final long serialVersionUID = 1L;

  /** {@code message} uses Redis' wording where there is one. */
  ProtocolException(String message) {
    // Without a stack trace: bad input must not cost more than good input.
    super("Protocol error: " + message, null, false, false);
  }
}
