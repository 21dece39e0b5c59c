package io.raftwood.cli.client;

import java.io.IOException;

/** A connection failure: the request has not reached the node. */
final class NotSentException extends IOException {
  private static final long serialVersionUID = 1L;

  NotSentException(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
