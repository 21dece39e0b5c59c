package io.raftwood.cli.client;

import java.io.IOException;

/** There is no connection: the node has seen nothing of the request. */
public final class NotSentException extends IOException {
  private static final long serialVersionUID = 1L;

  /** For {@code cause}, with its message. */
  NotSentException(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
