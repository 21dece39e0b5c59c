package io.raftwood.client;

/** A call has failed. Unless this is an {@link OutcomeUnknownException}, it has changed nothing. */
public abstract sealed class RaftwoodException extends RuntimeException
    permits RefusedException, UnavailableException, OutcomeUnknownException {
  private static final long serialVersionUID = 1L;

  RaftwoodException(String message) {
    super(message);
  }
}
