package io.raftwood.client;

/** What a call has relied on has changed, such as a record's revision. Read again, and retry. */
public final class ConflictException extends RefusedException {
  private static final long serialVersionUID = 1L;

  ConflictException(String message) {
    super("precondition-failed", message);
  }
}
