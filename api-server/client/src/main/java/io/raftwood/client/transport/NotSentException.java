package io.raftwood.client.transport;

import java.io.IOException;

/** A connection failure: the request has not reached the node. */
public final class NotSentException extends IOException {
  private static final long serialVersionUID = 1L;

  public NotSentException(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
