package io.raftwood.server.client.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Await;
import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;

class ClientPortsTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final List<Socket> clients = new ArrayList<>();
  private final List<String> refusals = new CopyOnWriteArrayList<>();
  private final List<StreamConnection> admitted = new CopyOnWriteArrayList<>();
  private final AtomicLong openFiles = new AtomicLong(200);
  private final AtomicLong nanos = new AtomicLong();

  /** Clients may take 100: a quarter is the reserve. */
  private final FileDescriptors descriptors = new FileDescriptors(400, openFiles::get, nanos::get);

  private final ClientPorts ports = new ClientPorts(TestServer.settings().build(), descriptors);
  private final CompletableFuture<StreamConnection> accepted = new CompletableFuture<>();

  @AfterEach
  void stop() throws InterruptedException, IOException {
    for (Socket client : clients) {
      client.close();
    }
    ports.stop();
    ports.awaitStopped();
  }

  @Test
  void whileTheIoThreadsAreBusyFewSocketsAreAccepted() throws IOException {
    ports.start();
    CompletableFuture<Void> busy = new CompletableFuture<>();
    ConnectionGate gate =
        new ConnectionGate(HttpLimits.DEFAULT, (connection, turns) -> busy.join(), reason -> {});
    try (ClientPorts.Port port = ports.open("127.0.0.1", 0, gate)) {
      try {
        connect(port, 90);
        Await.until(
            LIMIT,
            () -> backlog(port) + " wait in the kernel",
            () -> backlog(port) == 90 - Acceptor.WAITING);
      } finally {
        busy.complete(null);
      }
      Await.until(LIMIT, () -> gate.open() + " are admitted", () -> gate.open() == 90);
    }
  }

  @Test
  void allPortsTogetherLeaveTheStoreItsDescriptors() throws IOException {
    ports.start();
    try (ClientPorts.Port first = open();
        ClientPorts.Port second = open()) {
      connectInTurn(first, 110);
      assertThat(admitted).hasSize(100);

      // A client with few connections still gets in.
      connectInTurn(second, 10);
      assertThat(admitted).hasSize(108);
      assertThat(refusals).containsOnly("descriptors");

      admitted.forEach(IoUtils::safeClose);
      assertThat(descriptors.left()).isEqualTo(100);
      connectInTurn(first, 110);
      assertThat(admitted).hasSize(208);
    }
  }

  @Test
  void filesThatTheStoreOpensLaterLeaveLessForClients() throws IOException {
    ports.start();
    try (ClientPorts.Port port = open()) {
      connectInTurn(port, 20);
      openFiles.addAndGet(20 + 70);
      nanos.addAndGet(LIMIT.toNanos());
      connectInTurn(port, 20);

      assertThat(admitted).hasSize(30);
    }
  }

  @Test
  void aProtocolHearsOfACloseOnce() throws IOException {
    ports.start();
    AtomicInteger closes = new AtomicInteger();
    try (ClientPorts.Port port = ports.open("127.0.0.1", 0, gate(closes::incrementAndGet))) {
      connectInTurn(port, 1);
      admitted.forEach(IoUtils::safeClose);

      assertThat(closes).hasValue(1);
    }
  }

  @Test
  void aConnectionLeavesTheCountsEvenIfItsProtocolFailsAtTheClose() throws IOException {
    ports.start();
    ConnectionGate gate =
        gate(() -> {
          throw new IllegalStateException("injected");
        });
    try (ClientPorts.Port port = ports.open("127.0.0.1", 0, gate)) {
      connectInTurn(port, 1);
      admitted.forEach(IoUtils::safeClose);

      assertThat(gate.open()).isZero();
      assertThat(descriptors.left()).isEqualTo(100);
    }
  }

  private ConnectionGate gate(Runnable onClose) {
    return new ConnectionGate(
        HttpLimits.DEFAULT,
        (connection, turns) -> {
          connection.setCloseListener(closed -> onClose.run());
          admitted.add(connection);
        },
        refusals::add);
  }

  private ClientPorts.Port open() throws IOException {
    return ports.open("127.0.0.1", 0, gate(() -> {}));
  }

  /** Each connection is counted before the next one is made. */
  private void connectInTurn(ClientPorts.Port port, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      connect(port, 1);
      Await.until(
          LIMIT,
          () -> "a connection is neither admitted nor refused",
          () -> admitted.size() + refusals.size() == clients.size());
      ports.afterAllRounds().join();
    }
  }

  private void connect(ClientPorts.Port port, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      clients.add(new Socket(InetAddress.getLoopbackAddress(), port.number()));
    }
  }

  /** The connections that the kernel holds for {@code port}, and that have no descriptor yet. */
  private static int backlog(ClientPorts.Port port) {
    Pattern listening = Pattern.compile(":%04X 0+:0000 0A \\w+:(\\w+)".formatted(port.number()));
    try {
      Path ipv6 = Path.of("/proc/net/tcp6");
      String sockets =
          Files.readString(Path.of("/proc/net/tcp"))
              + (Files.exists(ipv6) ? Files.readString(ipv6) : "");
      return Integer.parseInt(
          listening.matcher(sockets).results().findFirst().orElseThrow().group(1), 16);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void anIdleConnectionIsProbedAfterFiveMinutes() throws IOException {
    ports.start();
    ConnectionGate gate =
        new ConnectionGate(
            HttpLimits.DEFAULT, (connection, turns) -> accepted.complete(connection), reason -> {});
    try (ClientPorts.Port port = ports.open("127.0.0.1", 0, gate);
        Socket client = new Socket(InetAddress.getLoopbackAddress(), port.number())) {
      SocketChannel socket = KeepAlive.socketOf(accepted.join());
      assertThat(socket.getRemoteAddress()).isEqualTo(client.getLocalSocketAddress());
      assertThat(socket.getOption(StandardSocketOptions.SO_KEEPALIVE)).isTrue();
      assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(300);
    }
  }
}
