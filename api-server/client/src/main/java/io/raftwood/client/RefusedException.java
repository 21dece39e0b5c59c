package io.raftwood.client;

/** The cluster has refused a call, which has changed nothing. */
public sealed class RefusedException extends RaftwoodException
    permits ConflictException, CursorGoneException {
  private static final long serialVersionUID = 1L;

  /** The node's header {@code Error}. */
  private final String error;

  RefusedException(String error, String message) {
    super(message);
    this.error = error;
  }

  /**
   * The node's {@code Error} without its detail, such as {@code forbidden} or {@code disk-full}.
   */
  public String error() {
    return error.split(":", 2)[0];
  }
}
