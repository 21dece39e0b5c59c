package io.raftwood.server.http.call;

/**
 * What keeps a request open for longer than others may take. Told on the request's I/O thread what
 * happens to it.
 */
public interface LongRequestListener {
  /**
   * Called a few times a second.
   *
   * @param draining whether the node is about to stop: the request should end now
   */
  void tick(boolean draining);

  /** The client has taken all that was written to the {@link StreamedResponse}. */
  void taken();

  /** The request is over: answered to its end, or the client has left. Called once. */
  void over();
}
