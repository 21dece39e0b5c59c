package io.raftwood.server.http.admin;

/** A slot table is invalid; the message says why. An expected error, so it has no stack trace. */
final class InvalidTableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Says why, in one clause of plain characters. */
  InvalidTableException(String message) {
    super(message, null, false, false);
  }
}
