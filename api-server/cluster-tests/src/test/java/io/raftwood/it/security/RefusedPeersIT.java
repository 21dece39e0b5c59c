package io.raftwood.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.cluster.ClusterCli;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.tls.PeerNames;
import io.raftwood.peer.tls.PeerTls;
import io.raftwood.peer.tls.TlsMigrationStage;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.ClientContext;
import io.raftwood.tls.IssuedCertificate;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import io.raftwood.tls.Validity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * A node with the certificates of {@code raftwood cluster new}: who is no node of its cluster gets
 * no answer from its Raft port, and both sides' logs say why.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("release")
class RefusedPeersIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final List<String> HERE = List.of("127.0.0.1");
  private static final Validity VALID = Validity.ofDays(30);
  private static final Validity ENDED = new Validity(Duration.ofDays(-3), 1);
  private static final Validity TO_COME = new Validity(Duration.ofDays(3), 30);

  @TempDir Path directory;

  private final Logger logger = (Logger) LoggerFactory.getLogger("io.raftwood");
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private ProcessCluster cluster;
  private NodeAddress node;
  private int strangers = 1;

  @BeforeEach
  void start() throws IOException {
    String nodes = "n1=127.0.0.1,n2=127.0.0.1:8083/9083";
    String out = directory.resolve("prod").toString();
    assertThat(ClusterCli.line().execute("new", "--nodes", nodes, "--out", out)).isZero();
    Path own = directory.resolve("prod/nodes/n1");
    cluster =
        ProcessCluster.start(
            new ClusterSpec(1, 1, Map.of(), Map.of(), false)
                .with("tls.ca", own.resolve("ca.crt").toString())
                .with("tls.certificate", own.resolve("node.crt").toString())
                .with("tls.key", own.resolve("node.key").toString()),
            directory);
    node = new NodeAddress("127.0.0.1", cluster.node(0).raftPort());
    lines.start();
    logger.addAppender(lines);
    // A command that ran in this process before may have turned all lines off.
    logger.setLevel(Level.INFO);
  }

  @AfterEach
  void stop() {
    cluster.close();
    logger.detachAppender(lines);
    logger.setLevel(null);
  }

  @Test
  void whoIsNoNodeOfTheClusterIsToldSoAndHeardByNobody() throws Exception {
    CertificateAuthority own = authority("ca");
    CertificateAuthority other = CertificateAuthority.create("other", VALID);

    plainIsRefused();
    refused(anonymous(), "it has no certificate", "certificate");
    refused(
        shown(other.node("n2", HERE, VALID), other),
        "it does not accept this node's certificate",
        "was not issued by this cluster's CA");
    refused(
        shown(own.client("admin", VALID), own),
        "is not a node certificate",
        "is not a node certificate");
    refused(shown(own.node("n2", HERE, ENDED), own), "has expired", "which has expired");
    refused(
        shown(own.node("n2", HERE, TO_COME), own), "is not valid yet", "which is not valid yet");
    refused(
        shown(own.node("n1", HERE, VALID), own), "is that of node 'n1'", "is that of node 'n1'");
    aRemovedNodeIsRefused(shown(own.node("n2", HERE, VALID), own));

    assertThat(new PlainHttp(cluster).status(0, "GET", "/put?key=k&val=1", "", "")).isEqualTo(200);
  }

  private CertificateAuthority authority(String name) {
    Path files = directory.resolve("prod").resolve(name);
    return CertificateAuthority.load(files.resolve("ca.crt"), files.resolve("ca.key"));
  }

  private SSLContext anonymous() {
    return ClientContext.of(
        Optional.of(directory.resolve("prod/ca/ca.crt")), Optional.empty(), Optional.empty());
  }

  /** Whoever has {@code issued}, and trusts {@code authority} alone. */
  private SSLContext shown(IssuedCertificate issued, CertificateAuthority authority)
      throws IOException {
    TlsFiles files =
        TestCertificates.write(Files.createTempDirectory(directory, "shown"), authority, issued);
    return ClientContext.of(
        Optional.of(files.ca()), Optional.of(files.certificate()), Optional.of(files.key()));
  }

  private void plainIsRefused() throws IOException {
    String from = nextAddress();
    for (int i = 0; i < 3; i++) {
      try (Socket socket = connect(SocketFactory.getDefault(), from)) {
        // As Bolt's second protocol begins.
        socket.getOutputStream().write(new byte[] {2, 1, 1, 0, 1, 1});
        assertThat(socket.getInputStream().readAllBytes()).as("an alert of TLS").hasSize(7);
      }
    }
    assertSaidOnce(from, "it does not use TLS");
    try (Peer peer = new Peer(anonymous(), TlsMigrationStage.ACCEPT)) {
      peer.failure();
      assertThat(peer.log()).singleElement().asString().contains("it requires TLS");
    }
  }

  /**
   * Tries {@code context} from an address of its own, for the node's log is quiet about each for a
   * minute; and then as a node, whose log says the same.
   */
  private void refused(SSLContext context, String there, String here) throws IOException {
    String from = nextAddress();
    for (int i = 0; i < 3; i++) {
      try (Socket socket = connect(context.getSocketFactory(), from)) {
        socket.getOutputStream().write(1);
        socket.getInputStream().readAllBytes();
      } catch (IOException e) {
        // An alert that TLS has a word for.
      }
    }
    assertSaidOnce(there.contains("'n1'") ? "node 'n1' at " + from : from, there);
    try (Peer peer = new Peer(context, TlsMigrationStage.REQUIRE)) {
      assertThat(peer.failure().maybeDelivered()).isFalse();
      assertThat(peer.failure().maybeDelivered()).isFalse();
      assertThat(peer.log()).singleElement().asString().contains(here);
    }
  }

  private void aRemovedNodeIsRefused(SSLContext context) {
    try (Peer peer = new Peer(context, TlsMigrationStage.REQUIRE)) {
      PlacementAdmin admin = new PlacementAdmin(cluster);
      admin.change(
          "nodes/add?force=true&node=n2&http=127.0.0.1:%d&raft=%s"
              .formatted(FreePorts.take(1).get(0), peer.address));
      Await.until("n2 is heard", LIMIT, peer::responded, cluster::logs);
      admin.change("nodes/remove?node=n2");
      Await.until("n2 is heard no more", LIMIT, () -> !peer.responded(), cluster::logs);
      peer.failure();
      assertThat(peer.log()).anyMatch(line -> line.contains("the cluster map does not list it"));
      assertSaidOnce("node 'n2'", "the cluster map does not list it");
    }
  }

  /** Linux has 127.0.0.2 and all others of that network, too. */
  private String nextAddress() {
    return "127.0.0." + ++strangers;
  }

  private Socket connect(SocketFactory sockets, String from) throws IOException {
    Socket socket =
        sockets.createSocket(
            InetAddress.getByName(node.host()), node.port(), InetAddress.getByName(from), 0);
    socket.setSoTimeout((int) LIMIT.toMillis());
    return socket;
  }

  private void assertSaidOnce(String who, String why) {
    String begin = "refused " + who + ": ";
    Await.until("a word about " + who, LIMIT, () -> !said(begin).isEmpty(), cluster::logs);
    assertThat(said(begin)).singleElement().asString().contains(why);
  }

  private List<String> said(String words) {
    return cluster.node(0).logLines().stream().filter(line -> line.contains(words)).toList();
  }

  /** The Raft port of a node called n2, in this process. */
  private final class Peer implements AutoCloseable, PeerNames {
    private final NodeAddress address = new NodeAddress("127.0.0.1", FreePorts.take(1).get(0));
    private final int before = lines.list.size();
    private final JRaftRuntime runtime;

    Peer(SSLContext context, TlsMigrationStage pass) {
      Path own = directory.resolve("prod/nodes/n2");
      TlsFiles files =
          new TlsFiles(own.resolve("ca.crt"), own.resolve("node.crt"), own.resolve("node.key"));
      PeerTls tls =
          new PeerTls(
              pass, context, TlsIdentity.load(files).connections(), "n2", this, logger::warn);
      runtime = new JRaftRuntime(address, Optional.of(tls));
      runtime.start();
    }

    boolean responded() {
      try {
        runtime.transport().call(node, PeerMessageKind.HELLO, Bytes.of(0), LIMIT).join();
        return true;
      } catch (CompletionException e) {
        // An answer, too: nobody could make sense of the question.
        return ((PeerException) e.getCause()).maybeDelivered();
      }
    }

    PeerException failure() {
      try {
        runtime.transport().call(node, PeerMessageKind.HELLO, Bytes.of(0), LIMIT).join();
        throw new AssertionError("was answered");
      } catch (CompletionException e) {
        return (PeerException) e.getCause();
      }
    }

    List<String> log() {
      List<ILoggingEvent> all = new ArrayList<>(lines.list);
      return all.subList(before, all.size()).stream()
          .map(ILoggingEvent::getFormattedMessage)
          .filter(line -> line.startsWith("no connection to "))
          .toList();
    }

    @Override
    public Optional<NodeAddress> address(String name) {
      return name.equals("n1") ? Optional.of(node) : Optional.empty();
    }

    @Override
    public long certificatesFrom(String name) {
      return 0;
    }

    @Override
    public Optional<String> name(NodeAddress at) {
      return at.equals(node) ? Optional.of("n1") : Optional.empty();
    }

    @Override
    public long epoch() {
      return 1;
    }

    @Override
    public void close() {
      runtime.close();
    }
  }
}
