package io.raftwood.server.redis.connection;

import io.raftwood.cluster.user.Login;
import io.raftwood.raft.Deadline;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.session.ConnectionMemory;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.Session;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.xnio.XnioIoThread;

/** The open Redis connections of a node, on its ports and over HTTP. Thread-safe. */
public final class ClientRegistry {
  private static final long STOP_POLL_MILLIS = 10;

  /** The share of a stop's grace period in which workers may finish their jobs. */
  private static final int JOBS_PERCENT = 20;

  /** How long a worker that prefetches has to record its last job, and any worker to move. */
  private static final Duration AFTER_LAST_POP = Duration.ofMillis(500);

  /** How long a client has to finish a transaction, or to pause its pipeline. */
  private static final Duration PAUSE_AWAITED = Duration.ofSeconds(2);

  private final SharedContext shared;
  private final Map<Long, ClientConnection> connections = new ConcurrentHashMap<>();

  /** Begins at random: behind a proxy, an ID from another node must not name a connection here. */
  private final AtomicLong lastId = new AtomicLong(ThreadLocalRandom.current().nextInt(1 << 30));

  private final AtomicLong reviewedUsers = new AtomicLong(-1);
  private volatile boolean stopping;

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
    if (stopping) {
      connection.stopBlocking();
    }
  }

  public void remove(Session session) {
    connections.remove(session.id());
  }

  public Optional<Session> find(long id) {
    return Optional.ofNullable(connections.get(id)).map(ClientConnection::session);
  }

  public int size() {
    return connections.size();
  }

  public Collection<Session> sessions() {
    return connections.values().stream().map(ClientConnection::session).toList();
  }

  /** The logins of the connections that have one. */
  public List<Login> logins() {
    return sessions().stream().flatMap(session -> session.user().login().stream()).toList();
  }

  /** Tells the connections if the users have changed since the last call. */
  public void reviewUsers() {
    long version = shared.access().users().get().version();
    if (reviewedUsers.getAndSet(version) != version) {
      connections.values().stream()
          .filter(connection -> connection.session().user().login().isPresent())
          .forEach(ClientConnection::reviewUser);
    }
  }

  /** Ends and unlists the connection at once; its own thread closes it. */
  public void kill(Session session) {
    ClientConnection connection = connections.remove(session.id());
    if (connection != null) {
      session.end();
      session.executor().execute(connection::close);
    }
  }

  /**
   * Closes each connection between two commands, and all of them after {@code grace}. Blocks.
   *
   * <p>A request that crosses the close fails, and Celery repeats neither the record of a job nor
   * its acknowledgement. So blocking calls end first, and the other connections stay until the
   * workers have asked for their next jobs.
   */
  public void closeAll(Duration grace) throws InterruptedException {
    Deadline end = Deadline.after(grace);
    stopping = true;
    connections.values().forEach(ClientConnection::stopBlocking);
    awaitNone(Session::isWorker, grace.multipliedBy(JOBS_PERCENT).dividedBy(100), end);
    awaitNone(session -> true, AFTER_LAST_POP, end);
    connections.values().forEach(ClientConnection::leave);
    awaitNone(session -> true, PAUSE_AWAITED, end);
    for (ClientConnection connection : connections.values()) {
      connection.session().executor().execute(connection.session()::end);
      connection.leave();
    }
    awaitNone(session -> true, grace, end);
    connections.values().forEach(ClientConnection::close);
  }

  /** Waits until no open connection is {@code awaited}, or {@code time} is over. */
  private void awaitNone(Predicate<Session> awaited, Duration time, Deadline end)
      throws InterruptedException {
    Deadline over = Deadline.after(time);
    while (sessions().stream().anyMatch(awaited) && !over.passed() && !end.passed()) {
      Thread.sleep(STOP_POLL_MILLIS);
    }
  }
}
