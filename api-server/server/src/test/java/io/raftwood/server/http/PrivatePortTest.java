package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrivatePortTest {
  private static final int PATIENCE_MILLIS = 30_000;

  @Test
  void onlyTheGivenSocketsAreServed() throws Exception {
    try (TestServer server = new TestServer(TestServer.settings());
        Socket stranger = new Socket();
        Socket own = behind(stranger)) {
      server.endpoint.privatePort(new FakeKvStore()).connect(List.of(own));
      stranger.setSoTimeout(PATIENCE_MILLIS);
      assertThat(stranger.getInputStream().read()).isEqualTo(-1);
      assertThat(ask(own, "/put?key=k&val=v")).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void theRecordsOfClientsAreOutOfReachAndNothingIsCounted() throws Exception {
    try (TestServer server = new TestServer(TestServer.settings());
        Socket put = new Socket();
        Socket admin = new Socket()) {
      server.endpoint.privatePort(new FakeKvStore()).connect(List.of(put, admin));
      assertThat(ask(put, "/put?key=k&val=v")).startsWith("HTTP/1.1 200");
      assertThat(ask(admin, "/admin/status")).startsWith("HTTP/1.1 404");
      assertThat(server.ask("GET", "/get?key=k", new byte[0]).status()).isEqualTo(404);
      assertThat(server.ask("GET", "/metrics", new byte[0]).text()).doesNotContain("\"put\"");
    }
  }

  /** A socket that has {@code first} connect before it does. */
  private static Socket behind(Socket first) {
    return new Socket() {
      @Override
      public void connect(SocketAddress port, int millis) throws IOException {
        first.connect(port, millis);
        super.connect(port, millis);
      }
    };
  }

  private static String ask(Socket socket, String target) throws IOException {
    String request = "GET " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    socket.setSoTimeout(PATIENCE_MILLIS);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
  }
}
