package io.raftwood.server.redis.connection;

import io.raftwood.server.redis.session.Session;

/** A client as the endpoint sees it, whether it came to a Redis port or over HTTP. */
public interface ClientConnection {
  Session session();

  /** Applies a change of its user, even if the client sends nothing; from any thread. */
  void reviewUser();

  /** Lets the current or next blocking call close the connection; from any thread. */
  void stopBlocking();

  /** Closes the connection once its requests have their replies; from any thread. */
  void leave();

  /** Closes the connection; from any thread. */
  void close();
}
