package io.raftwood.peer.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.LargeResponder;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.identity.Succession;
import io.raftwood.tls.OpenConnections;
import io.raftwood.tls.PemFile;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may talk to whom between nodes, and what the others are told. */
@Tag("long")
class PeerTlsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static TlsNode node(String name, TlsMigrationStage pass) {
    return new TlsNode(name, pass, TestCertificates.node(name));
  }

  /** The passes in order, each node one ahead or behind: the cluster goes on at every moment. */
  @ParameterizedTest
  @CsvSource({
    "OFF,OFF",
    "OFF,ACCEPT",
    "ACCEPT,ACCEPT",
    "ACCEPT,DIAL",
    "DIAL,DIAL",
    "DIAL,REQUIRE",
    "REQUIRE,REQUIRE"
  })
  void neighbouringPassesReachEachOther(TlsMigrationStage earlier, TlsMigrationStage later) {
    try (TlsNode one = node("n1", earlier);
        TlsNode two = node("n2", later)) {
      TlsNode.introduce("n1", one, "n2", two);
      assertThat(one.reaches(two)).isTrue();
      assertThat(two.reaches(one)).isTrue();
      assertThat(one.log).isEmpty();
      assertThat(two.log).isEmpty();
    }
  }

  @Test
  void whoWantsTlsNeverFallsBackToPlain() {
    try (TlsNode dialing = node("n1", TlsMigrationStage.DIAL);
        TlsNode plain = node("n2", TlsMigrationStage.OFF)) {
      TlsNode.introduce("n1", dialing, "n2", plain);
      assertThat(dialing.failure(plain).maybeDelivered()).isFalse();
      assertThat(plain.served).hasValue(0);
      assertThat(dialing.log).singleElement().asString().contains("does not accept TLS");
    }
  }

  @Test
  void plainBytesAreRefused() {
    try (TlsNode plain = node("n1", TlsMigrationStage.ACCEPT);
        TlsNode strict = node("n2", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", plain, "n2", strict);
      plain.failure(strict);
      assertThat(strict.served).hasValue(0);
      assertThat(strict.log).singleElement().asString().contains("it does not use TLS");
    }
  }

  @Test
  void aCertificateThatIsNoGoodIsRefusedInWordsOnBothSides() throws Exception {
    refused(TestCertificates.expiredNode("n1"), "has expired", "which has expired");
    refused(TestCertificates.notYetValidNode("n1"), "not valid yet", "which is not valid yet");
    refused(
        TestCertificates.client("n1"), "is not a node certificate", "is not a node certificate");
    refused(TestCertificates.node("n2"), "is that of node 'n2'", "is that of node 'n2'");
    refused(TestCertificates.node("n9"), "does not list it", "does not list it");
  }

  @Test
  void anotherClustersNodeIsRefusedInWordsOnBothSides() {
    refused(TestCertificates.nodeOfOtherCluster("n1"), "", "this cluster's CA");
  }

  private static void refused(TlsFiles shown, String there, String here) {
    try (TlsNode asking = new TlsNode("n1", TlsMigrationStage.REQUIRE, shown);
        TlsNode strict = node("n2", TlsMigrationStage.REQUIRE)) {
      refused(asking, strict, there, here);
    }
  }

  private static void refused(TlsNode asking, TlsNode strict, String there, String here) {
    TlsNode.introduce("n1", asking, "n2", strict);
    // Who is so slow that the other one hangs up is asked again: that was no refusal.
    Await.until(
        PATIENCE,
        () -> strict.log + "",
        () -> {
          PeerException failure = asking.failure(strict);
          assertThat(failure.maybeDelivered()).as("%s", failure).isFalse();
          return !strict.log.isEmpty();
        });
    assertThat(asking.failure(strict).maybeDelivered()).as("the next attempt").isFalse();
    assertThat(strict.served).hasValue(0);
    assertThat(strict.log).singleElement().asString().contains(there);
    assertThat(asking.log).singleElement().asString().contains(here);
  }

  @Test
  void noCertificateIsRefused() throws Exception {
    SSLContext nobody = SSLContext.getInstance("TLS");
    nobody.init(null, new TrustManager[] {new Gullible()}, null);
    OpenConnections trusted = TlsIdentity.load(TestCertificates.node("n1")).connections();
    try (TlsNode asking = new TlsNode("n1", TlsMigrationStage.REQUIRE, nobody, trusted);
        TlsNode strict = node("n2", TlsMigrationStage.REQUIRE)) {
      refused(asking, strict, "it has no certificate", "certificate");
    }
  }

  @Test
  void whoOpensManyConnectionsAndProvesNothingIsTurnedAway() throws IOException {
    try (TlsNode asking = node("n1", TlsMigrationStage.REQUIRE);
        TlsNode strict = node("n2", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", asking, "n2", strict);
      List<Socket> silent = new ArrayList<>();
      while (strict.log.isEmpty()) {
        silent.add(new Socket(strict.address.host(), strict.address.port()));
      }
      assertThat(silent).hasSizeGreaterThan(UnauthenticatedConnections.FROM_ONE_ADDRESS);
      assertThat(strict.log).singleElement().asString().contains("have not authenticated yet");
      for (Socket one : silent) {
        one.close();
      }
      Await.until(PATIENCE, () -> strict.log + "", () -> asking.replied(strict));
    }
  }

  @Test
  void whoAnswersMustBeWhoWasMeant() {
    try (TlsNode asking = node("n1", TlsMigrationStage.REQUIRE);
        TlsNode replying = node("n3", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", asking, "n3", replying);
      asking.map.remove("n3");
      asking.map.put("n2", replying.address);
      asking.epoch.set(0);
      assertThat(asking.failure(replying).maybeDelivered()).isFalse();
      assertThat(asking.log).singleElement().asString().contains("it is node 'n3', but 'n2' was");
      Await.until(PATIENCE, () -> replying.log + "", () -> !replying.log.isEmpty());
      assertThat(replying.log).singleElement().asString().contains("but 'n2' was expected");
      assertThat(replying.served).hasValue(0);
    }
  }

  @Test
  void aNodeThatIsRemovedIsHeardNoMoreAndLearnsWhy() {
    try (TlsNode leaving = node("n1", TlsMigrationStage.REQUIRE);
        TlsNode staying = node("n2", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", leaving, "n2", staying);
      AtomicLong told = new AtomicLong();
      leaving.tls.orElseThrow().onUnlisted(told::set);
      assertThat(leaving.reaches(staying)).isTrue();
      staying.map.remove("n1");
      staying.epoch.set(5);
      leaving.failure(staying);
      assertThat(staying.served).as("over the connection that it had").hasValue(1);
      Await.until(
          PATIENCE,
          () -> leaving.log + "",
          () -> leaving.failure(staying) != null && told.get() == 5);
      assertThat(staying.served).hasValue(1);
    }
  }

  @Test
  void aSuccessorsClaimCountsOnlyFromATrustedNodeThatWasDialed() {
    try (TlsNode old = new TlsNode("n1", TlsMigrationStage.REQUIRE, TestCertificates.node("n1"));
        TlsNode successor =
            new TlsNode("n2", TlsMigrationStage.REQUIRE, TestCertificates.node("n2"))) {
      List<String> told = new CopyOnWriteArrayList<>();
      old.tls.orElseThrow().onRejected(told::add);
      old.map.put("n2", successor.address);
      successor.predecessors.add("ours");

      successor.failure(old);
      old.certificatesFrom.put("n2", Long.MAX_VALUE);
      old.failure(successor);
      assertThat(told).isEmpty();

      old.certificatesFrom.clear();
      Await.until(
          PATIENCE, () -> old.log + "", () -> old.failure(successor) != null && !told.isEmpty());
      assertThat(told.getFirst()).endsWith(Succession.claim(List.of("ours")));
    }
  }

  @Test
  void aRevokedCertificateEndsItsConnectionsAndANewerOneIsTaken(@TempDir Path directory)
      throws IOException {
    TlsFiles files = copy(TestCertificates.node("n1"), directory);
    long begin =
        PemFile.certificates(files.certificate())
            .get(0)
            .getNotBefore()
            .toInstant()
            .getEpochSecond();
    try (TlsNode revoked = new TlsNode("n1", TlsMigrationStage.REQUIRE, files);
        TlsNode other = node("n2", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", revoked, "n2", other);
      other.certificatesFrom.put("n1", begin);
      assertThat(revoked.reaches(other)).as("the oldest that counts").isTrue();
      other.certificatesFrom.put("n1", begin + 1);
      revoked.failure(other);
      assertThat(revoked.failure(other).maybeDelivered()).isFalse();
      assertThat(other.served).as("over the connection that it had").hasValue(1);
      assertThat(other.log).first().asString().contains("was revoked");
      copy(TestCertificates.newerNode("n1"), directory);
      Await.until(PATIENCE, () -> revoked.log + "", () -> revoked.replied(other));
    }
  }

  @Test
  void aRevokedNodeIsSentNothingMore() {
    try (TlsNode asking = node("n1", TlsMigrationStage.REQUIRE);
        TlsNode revoked = node("n2", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", asking, "n2", revoked);
      assertThat(asking.reaches(revoked)).isTrue();
      asking.certificatesFrom.put("n2", Long.MAX_VALUE);
      Await.until(PATIENCE, () -> asking.log + "", () -> !asking.replied(revoked));
      assertThat(asking.log).first().asString().contains("was revoked");
    }
  }

  @Test
  void connectionsInBothDirectionsEndWithTheirAuthority(@TempDir Path directory)
      throws IOException {
    TlsFiles own = TestCertificates.node("n1");
    TlsFiles other = TestCertificates.nodeOfOtherCluster("n2");
    String both = Files.readString(own.ca()) + Files.readString(other.ca());
    Path shrinking = Files.writeString(directory.resolve("ca1"), both);
    Path staying = Files.writeString(directory.resolve("ca2"), both);
    try (TlsNode one =
            new TlsNode(
                "n1",
                TlsMigrationStage.REQUIRE,
                new TlsFiles(shrinking, own.certificate(), own.key()));
        TlsNode two =
            new TlsNode(
                "n2",
                TlsMigrationStage.REQUIRE,
                new TlsFiles(staying, other.certificate(), other.key()))) {
      TlsNode.introduce("n1", one, "n2", two);
      assertThat(one.reaches(two)).isTrue();
      assertThat(two.reaches(one)).isTrue();
      Files.copy(own.ca(), shrinking, StandardCopyOption.REPLACE_EXISTING);
      Await.until(PATIENCE, () -> one.log + "", () -> !one.replied(two) && !two.replied(one));
      assertThat(one.log).anyMatch(line -> line.contains("not issued by this cluster's CA"));
    }
  }

  @Test
  void newFilesAreUsedWithoutARestart(@TempDir Path directory) throws IOException {
    TlsFiles files = copy(TestCertificates.expiredNode("n1"), directory);
    try (TlsNode renewed = new TlsNode("n1", TlsMigrationStage.REQUIRE, files);
        TlsNode other = node("n2", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", renewed, "n2", other);
      assertThat(renewed.failure(other).maybeDelivered()).isFalse();
      copy(TestCertificates.node("n1"), directory);
      Await.until(PATIENCE, () -> renewed.log + "", () -> renewed.replied(other));
    }
  }

  private static TlsFiles copy(TlsFiles from, Path directory) throws IOException {
    TlsFiles to =
        new TlsFiles(
            directory.resolve("ca"), directory.resolve("certificate"), directory.resolve("key"));
    Files.copy(from.ca(), to.ca(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(from.certificate(), to.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(from.key(), to.key(), StandardCopyOption.REPLACE_EXISTING);
    return to;
  }

  /** As a process that stands still: Linux takes its connections, and nobody speaks. */
  @Test
  void aSilentPeerHoldsUpNeitherItsOwnCallersNorOthers() throws IOException {
    try (TlsNode asking = node("n1", TlsMigrationStage.REQUIRE);
        TlsNode other = node("n2", TlsMigrationStage.REQUIRE);
        ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      TlsNode.introduce("n1", asking, "n2", other);
      NodeAddress standing = new NodeAddress("127.0.0.1", silent.getLocalPort());
      asking.map.put("n3", standing);
      List<CompletableFuture<Bytes>> hanging =
          IntStream.range(0, 20)
              .mapToObj(i -> asking.call(standing, Duration.ofMillis(200)))
              .toList();
      assertThat(asking.reaches(other)).isTrue();
      assertThat(hanging).allMatch(call -> !TlsNode.failure(call).maybeDelivered());
    }
  }

  /** Before a node has a map it may not know all others: they are who their certificates say. */
  @Test
  void aNodeWithoutAMapTakesNodesThatItDoesNotKnow() {
    try (TlsNode old = node("n1", TlsMigrationStage.REQUIRE);
        TlsNode fresh = node("n2", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", old, "n2", fresh);
      fresh.map.clear();
      fresh.epoch.set(0);
      assertThat(old.reaches(fresh)).isTrue();
      assertThat(fresh.reaches(old)).isTrue();
    }
  }

  /** Trusts everybody, so that only the other side can refuse. */
  private static final class Gullible implements X509TrustManager {
    @Override
    public void checkClientTrusted(java.security.cert.X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(java.security.cert.X509Certificate[] chain, String type) {}

    @Override
    public java.security.cert.X509Certificate[] getAcceptedIssuers() {
      return new java.security.cert.X509Certificate[0];
    }
  }

  /** Else no long answer would leave any more after some of them. */
  @Test
  void aLongAnswerThatHasLeftLeavesItsRoomToOthers() {
    LargeResponder service = new LargeResponder(1 << 20);
    try (TlsNode one = node("n1", TlsMigrationStage.REQUIRE);
        TlsNode two = node("n2", TlsMigrationStage.REQUIRE)) {
      TlsNode.introduce("n1", one, "n2", two);
      two.runtime.serve(PeerMessageKind.HELLO, service);
      assertThat(one.call(two.address, PATIENCE).join().length()).isEqualTo(service.length());
      service.awaitAllHaveLeft();
    }
  }
}
