package io.raftwood.server.http.call;

/**
 * The listener of a held request, which is exempt from timeouts. Called on the request's I/O
 * thread.
 */
public interface LongRequestListener {
  /**
   * Called a few times a second.
   *
   * @param draining whether the node is about to stop: the request should end now
   */
  void tick(boolean draining);

  /** The client has read all that was written to the {@link StreamedResponse}. */
  void taken();

  /** The response is complete, or the client has disconnected. Called once. */
  void over();
}
