package io.raftwood.server.redis.connection;

import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.session.ConnectionMemory;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.Session;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.xnio.XnioIoThread;

/** The open Redis connections of a node, on its ports and over HTTP. Thread-safe. */
public final class ClientRegistry {
  private static final long STOP_POLL_MILLIS = 10;

  private final SharedContext shared;
  private final Map<Long, ClientConnection> connections = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();

  public ClientRegistry(SharedContext shared) {
    this.shared = shared;
  }

  /** A session with a new ID, for a connection that is then {@linkplain #add added}. */
  public Session newSession(
      XnioIoThread thread, InetSocketAddress client, LocalEndpoint node, ConnectionUser user) {
    return new Session(
        lastId.incrementAndGet(),
        client,
        node,
        user,
        new ConnectionMemory(shared, user),
        shared.ports().executor(thread));
  }

  public void add(ClientConnection connection) {
    connections.put(connection.session().id(), connection);
  }

  public void remove(Session session) {
    connections.remove(session.id());
  }

  public int size() {
    return connections.size();
  }

  public Collection<Session> sessions() {
    return connections.values().stream().map(ClientConnection::session).toList();
  }

  /** Unlists the connection at once; its own thread closes it. */
  public void kill(Session session) {
    ClientConnection connection = connections.remove(session.id());
    if (connection != null) {
      session.executor().execute(connection::close);
    }
  }

  /** Closes each connection after its last reply, and all of them after {@code grace}. Blocks. */
  public void closeAll(Duration grace) throws InterruptedException {
    connections.values().forEach(ClientConnection::leave);
    long end = System.nanoTime() + grace.toNanos();
    while (!connections.isEmpty() && System.nanoTime() < end) {
      Thread.sleep(STOP_POLL_MILLIS);
    }
    connections.values().forEach(ClientConnection::close);
  }
}
