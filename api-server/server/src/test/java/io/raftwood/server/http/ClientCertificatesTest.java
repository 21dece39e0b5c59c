package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.server.client.access.ClientCertificate;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client's certificate stands for its user. */
class ClientCertificatesTest {
  private static final Bytes SALT = Bytes.utf8("saltsaltsaltsalt");
  private static final String READ = "/get?key=a";
  private static final String FIRST_USER = "/admin/users";

  private TestServer server;

  @BeforeEach
  void start(@TempDir Path setup) throws IOException {
    server = new TestServer(TestServer.settings().withSetupIn(setup).with(TestServer.https(true)));
    server.store.record(Bytes.utf8("a"), Bytes.utf8("value"), 7);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private int status(TlsFiles files, String method, String target, String... headers)
      throws IOException {
    try (RawClient client = connect(files)) {
      return client.ask(method, target, headers).status();
    }
  }

  private RawClient connect(TlsFiles files) throws IOException {
    return new RawClient(
        TlsIdentity.load(files)
            .context()
            .getSocketFactory()
            .createSocket(InetAddress.getLoopbackAddress(), server.port()));
  }

  private void user(String name, Role... roles) {
    PasswordHash password = PasswordHash.of(Bytes.utf8("pw"), 1_000, SALT);
    server
        .admin
        .meta()
        .propose(new UsersCommand.PutUser(UserRule.ANY, name, Set.of(roles), password))
        .join();
  }

  @Test
  void theUserHasItsRolesWithoutAPassword() throws IOException {
    user("anna", Role.READ, Role.ADMIN);
    assertThat(status(TestCertificates.client("anna"), "GET", READ)).isEqualTo(200);
    assertThat(status(TestCertificates.client("anna"), "GET", "/put?key=a&val=1")).isEqualTo(403);
    String other = "Authorization: " + CredentialCheckTest.basic("anna:wrong");
    assertThat(status(TestCertificates.client("anna"), "GET", READ, other))
        .as("a password that is given counts")
        .isEqualTo(401);
  }

  @Test
  void aCertificateCanNameAnyUser() throws IOException {
    user("root", Role.ADMIN);
    for (String name : List.of("anna@example.org", "@-_.@")) {
      user(name, Role.READ);
      assertThat(status(TestCertificates.client(name), "GET", READ)).isEqualTo(200);
    }
    assertThat(status(TestCertificates.client("anna"), "GET", READ)).isEqualTo(401);
  }

  @Test
  void aWatchEndsWhenItsUserLosesTheDatabase() throws IOException {
    user("root", Role.ADMIN);
    user("anna", Role.READ);
    try (RawClient client = connect(TestCertificates.client("anna"))) {
      client.send(RawClient.head("GET", "/watch?kind=object&db=2&wait=1m"));
      TestServer.await(
          "the watch has begun",
          () ->
              server.registry.scrape("raftwood_watchers"::equals).get(0)
                      instanceof GaugeSnapshot gauge
                  && gauge.getDataPoints().get(0).getValue() > 0);
      server.confine("anna", DatabaseSet.of(0, 1));
      assertThat(client.read().orElseThrow().header("Error")).isEqualTo("forbidden:database 2");
    }
  }

  @Test
  void whoStandsForNoKnownUserIsNotTakenForNobody() throws IOException {
    assertThat(server.ask("GET", FIRST_USER).status()).as("nobody, of this machine").isEqualTo(200);
    assertThat(status(TestCertificates.client("bob"), "GET", FIRST_USER)).isEqualTo(401);
    assertThat(status(TestCertificates.node("n2"), "GET", FIRST_USER)).isEqualTo(401);
    assertThat(status(TestCertificates.client("bob"), "GET", "/livez")).isEqualTo(200);
  }

  @Test
  void aConnectionDoesNotOutliveItsCertificate() {
    Instant end = Instant.parse("2027-01-01T00:00:00Z");
    ClientCertificate shown =
        new ClientCertificate(Optional.of("anna"), end.minus(Duration.ofDays(1)), end);
    assertThat(shown.userAt(end.minusSeconds(1))).contains("anna");
    assertThat(shown.userAt(end.plusSeconds(1))).isEmpty();
    assertThat(shown.userAt(end.minus(Duration.ofDays(2)))).isEmpty();
  }
}
