package io.raftwood.server.redis;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.pubsub.PubSub;
import io.raftwood.raft.Bundle;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.server.http.SharedServerContext;
import io.raftwood.server.http.access.ConnectionUser;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ByteBudget;
import io.raftwood.server.http.call.Outcome;
import io.raftwood.server.http.call.RequestRefusedException;
import io.raftwood.server.http.settings.HttpsSettings;
import io.raftwood.server.redis.resp.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.XnioIoThread;
import org.xnio.channels.ConnectedChannel;
import org.xnio.ssl.SslConnection;

/** The open Redis connections of a node, on its ports and over HTTP. Thread-safe. */
final class ClientRegistry {
  private static final long STOP_POLL_MILLIS = 10;

  private final SharedServerContext shared;
  private final Map<Long, ClientConnection> connections = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();

  ClientRegistry(SharedServerContext shared) {
    this.shared = shared;
  }

  /** A session with a new ID, for a connection that is then {@linkplain #add added}. */
  Session newSession(
      XnioIoThread thread, InetSocketAddress client, LocalEndpoint node, ConnectionUser user) {
    return new Session(
        lastId.incrementAndGet(),
        client,
        node,
        user,
        new ConnectionMemory(shared, user),
        shared.ports().executor(thread));
  }

  void add(ClientConnection connection) {
    connections.put(connection.session().id(), connection);
  }

  void remove(Session session) {
    connections.remove(session.id());
  }

  int size() {
    return connections.size();
  }

  Collection<Session> sessions() {
    return connections.values().stream().map(ClientConnection::session).toList();
  }

  /** Unlists the connection at once; its own thread closes it. */
  void kill(Session session) {
    ClientConnection connection = connections.remove(session.id());
    if (connection != null) {
      session.executor().execute(connection::close);
    }
  }


  /** Closes each connection after its last reply, and all of them after {@code grace}. Blocks. */
  void closeAll(Duration grace) throws InterruptedException {
    connections.values().forEach(ClientConnection::leave);
    long end = System.nanoTime() + grace.toNanos();
    while (!connections.isEmpty() && System.nanoTime() < end) {
      Thread.sleep(STOP_POLL_MILLIS);
    }
    connections.values().forEach(ClientConnection::close);
  }
}
