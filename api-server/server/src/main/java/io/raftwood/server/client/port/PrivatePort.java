package io.raftwood.server.client.port;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;

/**
 * A private port that serves only sockets of this process, with the code and the threads that serve
 * clients. The port is on loopback, is open only while the sockets connect, and closes every other
 * connection unread.
 */
public final class PrivatePort {
  private static final int CONNECT_MILLIS = 5_000;

  private final SharedContext shared;
  private final ConnectionGate.Protocol protocol;
  private final Set<SocketAddress> expected = ConcurrentHashMap.newKeySet();
  private final Semaphore accepted = new Semaphore(0);

  public PrivatePort(SharedContext shared, ConnectionGate.Protocol protocol) {
    this.shared = shared;
    this.protocol = protocol;
  }

  /** Connects {@code sockets}, which are new. Blocks; their owner closes them. */
  public void connect(List<Socket> sockets) throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    ConnectionGate gate = new ConnectionGate(shared.settings().limits(), this::admit, reason -> {});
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

  private void admit(StreamConnection connection, ConnectionGate.RawSocket raw) {
    if (expected.remove(connection.getPeerAddress())) {
      protocol.open(connection, raw);
      accepted.release();
    } else {
      IoUtils.safeClose(connection);
    }
  }
}
