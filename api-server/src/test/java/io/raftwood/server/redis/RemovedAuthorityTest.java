package io.raftwood.server.redis;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.TestCertificates;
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
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rights of a client's certificate end with its authority, over HTTPS and for Redis. */
class RemovedAuthorityTest {
  private static final TlsFiles NODE = TestCertificates.node("n1");

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
  void itsConnectionsEndAndItsSessionsAreNotResumed(String protocol) throws IOException {
    TlsFiles other = TestCertificates.clientOfOtherCluster("anna");
    Path ca = dir.resolve("ca.crt");
    Files.writeString(ca, Files.readString(NODE.ca()) + Files.readString(other.ca()));
    TlsIdentity node = TlsIdentity.load(new TlsFiles(ca, NODE.certificate(), NODE.key()));
    HttpsSettings tls = new HttpsSettings("127.0.0.1", 0, node, true);
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    Client removed = new Client(other, protocol);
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

      Files.copy(NODE.ca(), ca, REPLACE_EXISTING);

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
