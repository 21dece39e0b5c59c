package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.server.client.settings.HttpsSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.ClientContext;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import io.raftwood.tls.Validity;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client checks the master's certificate against the host that the Sentinel has named. */
class SentinelOverTlsTest {
  @Test
  void itNamesAHostThatItsCertificateHas(@TempDir Path dir) throws IOException {
    CertificateAuthority ca = TestCertificates.authority();
    List<String> hosts = List.of("db1.test", "*.db.test", "localhost");
    TlsFiles files = TestCertificates.write(dir, ca, ca.node("n1", hosts, Validity.ofDays(30)));

    assertThat(named(files, "127.0.0.1", "DB1.test")).isEqualTo("DB1.test");
    assertThat(named(files, "127.0.0.1", "a.db.test")).isEqualTo("a.db.test");
    assertThat(named(files, "localhost")).isEqualTo("localhost");
    assertThat(named(files, "127.0.0.1", "a.b.db.test")).isEqualTo("127.0.0.1");
    assertThat(named(files, "127.0.0.1")).isEqualTo("127.0.0.1");
  }

  @Test
  void anAddressThatTheCertificateHasNeedsNoLookUp() throws IOException {
    assertThat(named(TestCertificates.node("n1"), "localhost", "localhost")).isEqualTo("127.0.0.1");
  }

  private static String named(TlsFiles files, String bound, String... asked) throws IOException {
    HttpsSettings tls = new HttpsSettings(bound, 0, TlsIdentity.load(files), false);
    try (TestRedis server = new TestRedis(TestServer.settings(), Optional.of(tls));
        SSLSocket socket =
            (SSLSocket)
                ClientContext.of(Optional.of(files.ca()), Optional.empty(), Optional.empty())
                    .getSocketFactory()
                    .createSocket(InetAddress.getLoopbackAddress(), server.encryptedPort());
        RespClient client = new RespClient(socket)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setServerNames(Stream.of(asked).<SNIServerName>map(SNIHostName::new).toList());
      socket.setSSLParameters(parameters);
      return client.ask("SENTINEL", "get-master-addr-by-name", "x").lines().toList().get(2);
    }
  }
}
