package io.raftwood.server.client.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.xnio.StreamConnection;

class ClientPortsTest {
  private final ClientPorts ports = new ClientPorts(TestServer.settings().build());
  private final CompletableFuture<StreamConnection> accepted = new CompletableFuture<>();

  @AfterEach
  void stop() throws InterruptedException {
    ports.stop();
    ports.awaitStopped();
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
