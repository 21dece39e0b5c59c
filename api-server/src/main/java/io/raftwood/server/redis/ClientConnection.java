package io.raftwood.server.redis;

/** A client as the endpoint sees it, whether it came to a Redis port or over HTTP. */
interface ClientConnection {
  Session session();

  /** Closes the connection once its requests are answered; from any thread. */
  void leave();

  /** Closes the connection; from any thread. */
  void close();
}
