package io.raftwood.server.redis;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpsSettings;
import io.raftwood.server.http.RawClient;
import io.raftwood.server.http.TestServer;
import io.raftwood.tls.ClientContext;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rights of a client's certificate end with its authority, over HTTPS and for Redis. */
class RemovedAuthorityTest {
  private static final TlsFiles NODE = TestCertificates.node("n1");
  private static final TlsFiles OTHER = TestCertificates.clientOfOtherCluster("anna");
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
  void itsConnectionsEndAndItsSessionsAreNotResumed(String protocol) throws IOException {
    HttpsSettings tls = trustingBoth();
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    Client removed = new Client(OTHER, protocol);
    Client staying = new Client(TestCertificates.client("anna"), protocol);

    try (TestRedis server =
            new TestRedis(TestServer.settings().with(access).with(tls), Optional.of(tls));
        RawClient http = new RawClient(removed.connect(server.http.port()));
        RespClient redis = new RespClient(removed.connect(server.encryptedPort()));
        RespClient kept = new RespClient(staying.connect(server.encryptedPort()))) {
      server.http.user("anna", "pa", Role.READ, Role.ADMIN);
      assertThat(http.ask("GET", "/whoami").status()).isEqualTo(200);
      assertThat(redis.ask("PING")).isEqualTo("+PONG\r\n");
      assertThat(kept.ask("PING")).isEqualTo("+PONG\r\n");

      Files.copy(NODE.ca(), dir.resolve("ca.crt"), REPLACE_EXISTING);

      assertThat(redis.rest()).isEmpty();
      assertThat(http.read()).isEmpty();
      assertThat(kept.ask("PING")).isEqualTo("+PONG\r\n");
      // Offered no authority of its certificate, a client goes on without.
      try (RawClient httpAgain = new RawClient(removed.connect(server.http.port()));
          RespClient redisAgain = new RespClient(removed.connect(server.encryptedPort()))) {
        assertThat(httpAgain.ask("GET", "/whoami").status()).isEqualTo(401);
        assertThat(redisAgain.ask("PING")).startsWith("-NOAUTH ");
      }
    }
  }

  @Test
  void aConnectionThatOutlivesItsClientEndsToo() throws IOException {
    HttpsSettings tls = trustingBoth();
    AtomicInteger started = new AtomicInteger();
    RedisStore held =
        (command, options) -> {
          started.incrementAndGet();
          return new CompletableFuture<>();
        };
    try (TestRedis server =
        new TestRedis(
            TestServer.settings(), Optional.of(tls), Optional.of(new TestBackend(held)))) {
      SSLSocket socket = new Client(OTHER, "TLSv1.2").connect(server.encryptedPort());
      try (RespClient client = new RespClient(socket)) {
        client.send("INCR n\r\nPING\r\nINCR n\r\n");
        Await.until(LIMIT, () -> "the first write starts", () -> started.get() == 1);
        // Java would wait for the node's close_notify.
        socket.setSoTimeout(1);
      }
      assertThat(server.sessions()).hasSize(1);

      Files.copy(NODE.ca(), dir.resolve("ca.crt"), REPLACE_EXISTING);

      Await.until(LIMIT, () -> "the connection ends", () -> server.sessions().isEmpty());
    }
  }

  private HttpsSettings trustingBoth() throws IOException {
    Path ca = dir.resolve("ca.crt");
    Files.writeString(ca, Files.readString(NODE.ca()) + Files.readString(OTHER.ca()));
    TlsIdentity node = TlsIdentity.load(new TlsFiles(ca, NODE.certificate(), NODE.key()));
    return new HttpsSettings("127.0.0.1", 0, node, true);
  }

  /** Resumes its sessions where a server lets it. */
  private record Client(SSLContext context, String protocol) {
    Client(TlsFiles files, String protocol) {
      this(
          ClientContext.of(
              Optional.of(NODE.ca()), Optional.of(files.certificate()), Optional.of(files.key())),
          protocol);
    }

    SSLSocket connect(int port) throws IOException {
      SSLSocket socket =
          (SSLSocket)
              context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
      socket.setEnabledProtocols(new String[] {protocol});
      return socket;
    }
  }
}
