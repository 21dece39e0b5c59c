package io.raftwood.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import io.raftwood.server.config.BetweenNodes;
import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.CertificateNames;
import io.raftwood.tls.PemFile;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import io.raftwood.tls.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCommandTest {
  private static final String DAY = "\\d{4}-\\d\\d-\\d\\d";

  @TempDir private static Path made;
  @TempDir private Path dir;

  @BeforeAll
  static void makeOne() {
    CliRun run =
        cluster(
            "new",
            "--nodes",
            "n1=10.0.0.1,n2=db2.example",
            "--redis-port",
            "6380",
            "--out",
            made + "/c");
    assertThat(run.err()).isEmpty();
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void eachNodeGetsAConfigurationThatItsCertificateFits() {
    for (String name : List.of("n1", "n2")) {
      ServerConfig config = config(made.resolve("c/nodes").resolve(name));
      TlsFiles files =
          new TlsFiles(
              config.tls().ca().orElseThrow(),
              config.tls().certificate().orElseThrow(),
              config.tls().key().orElseThrow());

      assertThat(CertificateNames.node(TlsIdentity.load(files).certificate())).contains(name);
      assertThat(CertificateNames.addresses(TlsIdentity.load(files).certificate()))
          .containsExactly(config.raft().host());
      assertThat(config.node().name()).isEqualTo(name);
      assertThat(config.tls().betweenNodes()).isEqualTo(BetweenNodes.REQUIRE);
      assertThat(config.https().port()).isEqualTo(8443);
      assertThat(config.redis().tlsPort()).isEqualTo(6380);
      assertThat(config.https().clientCertificates()).isTrue();
      assertThat(config.auth().enabled()).isTrue();
      assertThat(config.node().insecure()).isFalse();
      assertThat(config.initialNodes()).hasSize(2);
    }
  }

  @Test
  void keysAreReadableByTheirOwnerAlone() throws IOException {
    try (Stream<Path> files = Files.walk(made.resolve("c"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".key") || Files.isDirectory(file)))
          .hasSize(10)
          .allSatisfy(file ->
              assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                  .endsWith("------"));
    }
  }

  @Test
  void renewalChangesCertificateAndKeyOfTheNamedNodeAlone() throws IOException {
    Path cluster = copy();
    Map<Path, String> before = contents(cluster);

    CliRun run = cluster("renew", cluster.toString(), "n2", "--days", "100");

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).containsPattern("node n2 at db2.example, until " + DAY);
    Map<Path, String> after = contents(cluster);
    Path n2 = cluster.resolve("nodes/n2");
    assertThat(after.remove(n2.resolve("node.crt.old")))
        .isEqualTo(before.get(n2.resolve("node.crt")));
    assertThat(after.remove(n2.resolve("node.key.old")))
        .isEqualTo(before.get(n2.resolve("node.key")));
    assertThat(after.keySet()).isEqualTo(before.keySet());
    assertThat(Files.getPosixFilePermissions(n2.resolve("node.key.old")))
        .isEqualTo(Files.getPosixFilePermissions(n2.resolve("node.key")));
    after.entrySet().removeAll(before.entrySet());
    assertThat(after.keySet()).containsExactly(n2.resolve("node.crt"), n2.resolve("node.key"));
    assertThat(PemFile.certificates(n2.resolve("node.crt")).get(0).getNotBefore())
        .isAfter(PemFile.certificates(n2.resolve("node.crt.old")).get(0).getNotBefore());
  }

  @Test
  void addedNodeKnowsTheOthersAndTheirFilesStay() throws IOException {
    Path cluster = copy();
    Map<Path, String> before = contents(cluster);

    CliRun run = cluster("add-node", cluster.toString(), "n3=10.0.0.1:8092/9092");

    assertThat(run.err()).isEmpty();
    assertThat(run.out())
        .contains("raftwood admin nodes add n3 --http 10.0.0.1:8092 --raft 10.0.0.1:9092")
        .as("the nodes ask who says so")
        .contains("--client-config " + cluster.resolve("client/client.yaml"));
    assertThat(contents(cluster)).containsAllEntriesOf(before).hasSize(before.size() + 4);
    ServerConfig config = config(cluster.resolve("nodes/n3"));
    assertThat(config.initialNodes()).hasSize(3);
    assertThat(config.https().port()).as("8443 is n1's on this host").isEqualTo(8444);
    assertThat(config.redis().tlsPort()).isEqualTo(6381);
  }

  @Test
  void aStandbyIsAddedAsOne() throws IOException {
    assertThat(cluster("add-node", copy().toString(), "s1=10.1.0.1", "--standby").out())
        .contains("nodes add s1 --standby --http 10.1.0.1:8082")
        .doesNotContain("spread");
  }

  /** So that the old one can be revoked, even if this machine's clock was set back. */
  @Test
  void aNameThatIsGivenAgainGetsALaterCertificate() throws IOException {
    Path cluster = copy();
    Path file = cluster.resolve("nodes/n2/node.crt");
    CertificateAuthority authority =
        CertificateAuthority.load(cluster.resolve("ca/ca.crt"), cluster.resolve("ca/ca.key"));
    Validity ahead = new Validity(Duration.ofHours(1), 30);
    X509Certificate old = authority.node("n2", List.of("db2.example"), ahead).certificate();
    Files.writeString(file, PemFile.text(old));

    assertThat(cluster("add-node", cluster.toString(), "n2=db9.example", "--force").err())
        .isEmpty();

    assertThat(PemFile.certificates(file).get(0).getNotBefore()).isAfter(old.getNotBefore());
  }

  @Test
  void thePortForHttpsIsNoneThatWasGivenAway() {
    String nodes = "n1=10.0.0.1:8443/8444,n2=10.0.0.1";

    assertThat(cluster("new", "--nodes", nodes, "--out", dir + "/ports").err()).isEmpty();

    assertThat(config(dir.resolve("ports/nodes/n1")).https().port()).isEqualTo(8445);
    assertThat(config(dir.resolve("ports/nodes/n2")).https().port()).isEqualTo(8446);
    assertThat(config(dir.resolve("ports/nodes/n2")).redis().tlsPort()).isZero();
  }

  @Test
  void authorityMayBeKeptElsewhere() throws IOException {
    Path cluster = copy();
    Path safe = Files.move(cluster.resolve("ca"), dir.resolve("safe"));

    assertThat(cluster("renew", cluster.toString()).err())
        .contains("ca/ca.crt: there is no such file; give its directory with --ca DIR");
    assertThat(cluster("renew", cluster.toString(), "--client", "--ca", safe.toString()).out())
        .contains("a client, user admin, until ");
  }

  @Test
  void whatEndsSoonIsSaid() throws IOException {
    Path cluster = copy();
    assertThat(cluster("show", cluster.toString()).exitCode()).isZero();
    cluster("renew", cluster.toString(), "n1", "--days", "20");

    CliRun run = cluster("show", cluster.toString());

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .containsPattern("ca.crt: the CA of raftwood, until " + DAY)
        .containsPattern("node n1 at 10.0.0.1, EXPIRES IN 19 DAYS, on " + DAY)
        .containsPattern("node n2 at db2.example, until " + DAY);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      delimiter = '|',
      value = {
        "n1 | 'n1' is not NAME=HOST or NAME=HOST:HTTPPORT/RAFTPORT",
        "n1=a:80 | is not NAME=HOST or NAME=HOST:HTTPPORT/RAFTPORT",
        "n1=10.0.0.256 | '10.0.0.256' is not a valid address for a certificate",
        "n1=0.0.0.0 | '0.0.0.0' is not a valid address for a certificate",
        "n1=db_1 | 'db_1' is not a valid address for a certificate",
        "n1=a:0/1 | 'a:0' is not host:port",
        "..=a | '..=a': the name cannot be used as a directory name",
        "a b=a | 'a b' is not a name of 1..64 characters A-Za-z0-9_.-",
        "n1=a,n1=b | 'n1' occurs twice",
        "n1=a,n2=a | 'a:8082' occurs twice; give nodes on one host ports of their own",
      })
  void badNodesAreRefusedBeforeAnythingIsWritten(String nodes, String why) {
    CliRun run = cluster("new", "--nodes", nodes, "--out", dir.resolve("new").toString());

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(why).contains("Try 'raftwood cluster new --help'");
    assertThat(run.err()).doesNotContain("initial-nodes");
    assertThat(dir.resolve("new")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"--groups, 0", "--name, a b", "--redis-port, 65536", "--redis-port, 65535"})
  void aRefusalNamesTheOption(String option, String value) {
    CliRun run = cluster("new", "--nodes", "n1=a,n2=a:1/2", option, value, "--out", dir + "/new");

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains(option + ": ");
  }

  @Test
  void theClientCertificateFollowsTheRuleForUserNames() {
    String out = dir + "/new";
    CliRun refused = cluster("new", "--nodes", "n1=a", "--client", "a,b", "--out", out);
    assertThat(refused.exitCode()).isEqualTo(2);

    CliRun run = cluster("new", "--nodes", "n1=a", "--client", "ops@example.org", "--out", out);
    assertThat(run.err()).isEmpty();
    assertThat(cluster("renew", out, "--client").out()).contains("user ops@example.org, until");
  }

  @Test
  void whatIsThereIsNotWrittenOver() throws IOException {
    Path cluster = copy();
    Map<Path, String> before = contents(cluster);

    assertThat(cluster("new", "--nodes", "n9=a", "--out", cluster.toString()).err())
        .contains("c/ca already exists; nothing was written (--force overwrites it)");
    assertThat(cluster("add-node", cluster.toString(), "n1=a").err())
        .contains("nodes/n1 already exists");
    assertThat(cluster("renew", cluster.toString(), "n7").err())
        .contains("there is no node 'n7'; there are: n1, n2");
    assertThat(cluster("renew", cluster.toString(), "--days", "99999").err())
        .contains("--days: '99999' is out of range");
    assertThat(cluster("renew", dir.toString()).exitCode()).isEqualTo(1);
    assertThat(contents(cluster)).isEqualTo(before);
  }

  private static CliRun cluster(String... args) {
    return CliRun.of(Stream.concat(Stream.of("cluster"), Stream.of(args)).toArray(String[]::new));
  }

  private static ServerConfig config(Path node) {
    return ConfigLoader.load(Optional.of(node.resolve("raftwood.yaml")), Map.of(), List.of())
        .config();
  }

  private Path copy() throws IOException {
    Path from = made.resolve("c");
    for (Path file : contents(from).keySet()) {
      Path to = dir.resolve("c").resolve(from.relativize(file));
      Files.createDirectories(to.getParent());
      Files.copy(file, to);
    }
    return dir.resolve("c");
  }

  private static Map<Path, String> contents(Path directory) throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(file, Files.readString(file));
      }
    }
    return contents;
  }
}
