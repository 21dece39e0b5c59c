package io.raftwood.peer.tls;

import java.io.IOException;

/** No connection was made, because one side did not take the other for the node it should be. */
public final class PeerRefusedException extends IOException {
  private static final long serialVersionUID = 1L;

  PeerRefusedException(String message) {
    super(message);
  }
}
