package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.client.settings.HttpsSettings;
import io.raftwood.server.http.RawClient.Response;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.ClientContext;
import io.raftwood.tls.IssuedCertificate;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import io.raftwood.tls.Validity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The port for TLS serves what the plain one does, beside it. */
class HttpsEndpointTest {
  private static final int VALUE_BYTES = 3_000_000;

  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    server = new TestServer(settings(HttpTimeouts.DEFAULT));
    server.store.record(Bytes.utf8("a"), Bytes.utf8("value"), 7);
  }

  private static TestHttpSettings settings(HttpTimeouts timeouts) {
    return TestServer.settings().with(timeouts).with(TestServer.https(false));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void plainHttpGoesOnBesideIt() throws IOException {
    try (RawClient plain = new RawClient(server.endpoint.port());
        RawClient encrypted = server.connect()) {
      assertThat(plain.ask("GET", "/get?key=a").text()).isEqualTo("value");
      assertThat(encrypted.ask("GET", "/get?key=a").text()).isEqualTo("value");
      assertThat(server.metricsWith("raftwood_http_connections 3.0").text())
          .as("connections of both ports count")
          .contains("raftwood_http_connections 3.0");
    }
    server.metricsWith("raftwood_http_connections 1.0");
  }

  @Test
  void requestsSentTogetherAreAllAnswered() throws IOException {
    int count = 2_000;
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("GET", "/get?key=a").repeat(count));
      for (int i = 0; i < count; i++) {
        Response one = client.read().orElseThrow();
        assertThat(one.text()).as("answer %s: %s", i, one).isEqualTo("value");
      }
    }
  }

  @Test
  void largeValuesPass() throws IOException {
    byte[] value = new byte[VALUE_BYTES];
    new Random(7).nextBytes(value);
    try (RawClient client = server.connect()) {
      assertThat(client.ask("POST", "/put?key=b", value).status()).isEqualTo(200);
      assertThat(client.ask("GET", "/get?key=b").body()).isEqualTo(value);
      assertThat(client.ask("GET", "/get?key=a").text()).isEqualTo("value");
    }
  }

  @Test
  void aRequestInTheClearIsToldWhatToDo() throws IOException {
    try (RawClient client = new RawClient(server.port())) {
      Response response = client.ask("GET", "/get?key=a");
      assertThat(response.status()).isEqualTo(400);
      assertThat(response.header("Error")).isEqualTo("https-required");
      assertThat(response.text()).contains("https://");
      assertThat(client.closed()).isTrue();
    }
  }

  @Test
  void newCertificatesNeedNoRestart(@TempDir Path directory) throws IOException {
    CertificateAuthority authority = TestCertificates.authority();
    TlsFiles files = TestCertificates.write(directory, authority, issued(authority));
    HttpsSettings https = new HttpsSettings("127.0.0.1", 0, TlsIdentity.load(files), false);
    try (TestServer renewed = new TestServer(TestServer.settings().with(https));
        RawClient kept = renewed.connect()) {
      assertThat(kept.ask("GET", "/livez").status()).isEqualTo(200);
      Certificate before = shown(renewed.port(), files);
      TestCertificates.write(directory, authority, issued(authority));
      TestServer.await(
          "a new connection gets the new one", () -> !shown(renewed.port(), files).equals(before));
      assertThat(kept.ask("GET", "/livez").status()).as("the old one goes on").isEqualTo(200);
    }
  }

  private static IssuedCertificate issued(CertificateAuthority authority) {
    return authority.node("n1", List.of("localhost", "127.0.0.1"), Validity.ofDays(30));
  }

  /** To a client that knows no session to go on with. */
  private static Certificate shown(int port, TlsFiles files) {
    SocketFactory sockets =
        ClientContext.of(Optional.of(files.ca()), Optional.empty(), Optional.empty())
            .getSocketFactory();
    try (SSLSocket socket =
        (SSLSocket) sockets.createSocket(InetAddress.getLoopbackAddress(), port)) {
      return socket.getSession().getPeerCertificates()[0];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void whoDoesNotGreetIsDropped() throws IOException {
    HttpTimeouts usual = HttpTimeouts.DEFAULT;
    HttpTimeouts brief =
        new HttpTimeouts(
            Duration.ofMillis(200),
            usual.keepAlive(),
            usual.request(),
            usual.stall(),
            usual.write(),
            usual.linger());
    try (TestServer hasty = new TestServer(settings(brief));
        Socket silent = new Socket(InetAddress.getLoopbackAddress(), hasty.port());
        RawClient client = hasty.connect()) {
      assertThat(client.ask("GET", "/livez").status()).isEqualTo(200);
      silent.setSoTimeout(10_000);
      assertThat(silent.getInputStream().read()).isEqualTo(-1);
      assertThat(client.ask("GET", "/livez").status()).as("who has greeted stays").isEqualTo(200);
    }
  }
}
