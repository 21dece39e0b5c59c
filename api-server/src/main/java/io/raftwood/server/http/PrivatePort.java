package io.raftwood.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.SyncStatus;
import io.raftwood.kv.KvStore;
import io.raftwood.server.client.ByteBudget;
import io.raftwood.server.client.SlowLog;
import io.raftwood.server.client.port.ClientPorts;
import io.raftwood.server.client.port.ConnectionGate;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.Routes;
import io.raftwood.server.http.hustdb.KvHandler;
import io.raftwood.server.http.hustdb.RecordRequests;
import io.undertow.server.protocol.http.HttpOpenListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;

/**
 * A private port that serves the key endpoints to sockets of this process, with the code and the
 * threads that serve clients. No password is asked for, and no request is counted. The port is on
 * loopback, is open only while the sockets connect, and closes every other connection unread.
 */
public final class PrivatePort {
  private static final Duration NEVER_SLOW = Duration.ofDays(1);
  private static final int CONNECT_MILLIS = 5_000;

  private final HttpEndpoint endpoint;
  private final HttpOpenListener opener;
  private final Set<SocketAddress> expected = ConcurrentHashMap.newKeySet();
  private final Semaphore accepted = new Semaphore(0);

  PrivatePort(HttpEndpoint endpoint, HttpContext clients, KvStore records, SyncStatus sync) {
    this.endpoint = endpoint;
    HttpSettings settings = clients.settings();
    long bytesMax = settings.limits().bytesInFlightMax();
    opener =
        endpoint.opener(
            new HttpContext(
                settings,
                new Routes(new KvHandler(new RecordRequests(records, sync, settings)).routes()),
                clients.table(),
                clients.responder(),
                new ByteBudget(bytesMax),
                new ByteBudget(bytesMax),
                new HttpMetrics(new PrometheusRegistry()),
                clients.access().open(),
                clients.crossSite(),
                new SlowLog(NEVER_SLOW, System::nanoTime),
                new AtomicBoolean()));
  }

  /** Connects {@code sockets}, which are new. Blocks; their owner closes them. */
  public void connect(List<Socket> sockets) throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    SharedContext shared = endpoint.shared();
    ConnectionGate gate =
        new ConnectionGate(
            shared.settings().limits(), (connection, turns) -> admit(connection), reason -> {});
    try (ClientPorts.Port port = shared.ports().open(loopback.getHostAddress(), 0, gate)) {
      for (Socket socket : sockets) {
        socket.bind(new InetSocketAddress(loopback, 0));
        expected.add(socket.getLocalSocketAddress());
        socket.connect(new InetSocketAddress(loopback, port.number()), CONNECT_MILLIS);
      }
      if (!accepted.tryAcquire(sockets.size(), CONNECT_MILLIS, TimeUnit.MILLISECONDS)) {
        throw new IOException("not all connections were accepted");
      }
    }
  }

  private void admit(StreamConnection connection) {
    if (expected.remove(connection.getPeerAddress())) {
      endpoint.open(connection, opener);
      accepted.release();
    } else {
      IoUtils.safeClose(connection);
    }
  }
}
