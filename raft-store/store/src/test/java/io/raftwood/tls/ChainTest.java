package io.raftwood.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.raftwood.fixtures.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates of an intermediate authority, which ends before them. */
class ChainTest {
  private static final List<String> CA = List.of("bc:c=ca:true");
  private static final Validity ENDED = new Validity(Duration.ofDays(-3), 1);
  private static final IssuedCertificate ROOT = Keytool.selfSigned("root", CA, Validity.ofDays(90));
  private static final IssuedCertificate ISSUER =
      Keytool.signed(ROOT, "issuer", CA, Validity.ofDays(10));
  private static final IssuedCertificate LEAF = leaf(ISSUER);
  private static final IssuedCertificate ENDED_ISSUER = Keytool.signed(ROOT, "ended", CA, ENDED);
  private static final IssuedCertificate ENDED_LEAF = leaf(ENDED_ISSUER);

  @TempDir private Path dir;

  private static IssuedCertificate leaf(IssuedCertificate issuer) {
    return new CertificateAuthority(issuer).node("n1", List.of("localhost"), Validity.ofDays(30));
  }

  @Test
  void theChainEndsWithItsFirstCertificateWhereverThatIsKept() throws IOException {
    assertEndsWithIssuer(List.of(ROOT), List.of(LEAF, ISSUER));
    assertEndsWithIssuer(List.of(ROOT), List.of(ROOT, ISSUER, LEAF, ISSUER));
    assertEndsWithIssuer(List.of(ISSUER), List.of(LEAF, ISSUER));
    assertEndsWithIssuer(List.of(ISSUER), List.of(LEAF, ISSUER, ROOT));
    assertEndsWithIssuer(List.of(ENDED_ISSUER, ROOT, ISSUER), List.of(LEAF));
  }

  private void assertEndsWithIssuer(List<IssuedCertificate> ca, List<IssuedCertificate> chain)
      throws IOException {
    TlsIdentity identity = TlsIdentity.load(files(ca, chain, LEAF));
    assertThat(identity.certificate()).isEqualTo(LEAF.certificate());
    assertThat(identity.expires()).isEqualTo(end(ISSUER));
  }

  @Test
  void anIntermediateAmongTheAuthoritiesIsPresented() throws IOException {
    TlsFiles files = files(List.of(ROOT, ISSUER), List.of(LEAF), LEAF);
    Credentials own = new CurrentCredentials(files, true, () -> 0).newest();

    assertThat(own.keys().getCertificateChain(own.alias())).containsExactly(chain(LEAF, ISSUER));
  }

  @Test
  void theCertificateForClientsCountsToo() throws IOException {
    TlsFiles node = TestCertificates.node("n1");
    TlsFiles server = files(List.of(ROOT), List.of(LEAF, ISSUER), LEAF);
    TlsIdentity forClients =
        TlsIdentity.loadServer(new TlsFiles(node.ca(), server.certificate(), server.key()));

    assertThat(TlsIdentity.load(node).withClients(forClients).expires()).isEqualTo(end(ISSUER));
  }

  @Test
  void aChainThatHasEndedReplacesNoValidOne() throws IOException {
    AtomicLong now = new AtomicLong();
    TlsFiles files = files(List.of(ROOT), List.of(LEAF, ISSUER), LEAF);
    CurrentCredentials credentials = new CurrentCredentials(files, true, now::get);

    files(List.of(ROOT), List.of(ENDED_LEAF, ENDED_ISSUER), ENDED_LEAF);
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));

    assertThat(credentials.newest().chain().leaf()).isEqualTo(LEAF.certificate());
  }

  @Test
  void anAuthorityIsRemovedEvenIfTheOwnKeyIsDamaged() throws IOException {
    AtomicLong now = new AtomicLong();
    TlsFiles files = files(List.of(ISSUER, ROOT), List.of(LEAF), LEAF);
    CurrentCredentials credentials = new CurrentCredentials(files, true, now::get);

    write("ca", List.of(ISSUER));
    Files.writeString(files.key(), "damaged");
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));

    assertThat(credentials.authorities().certificates()).containsExactly(ISSUER.certificate());
  }

  @Test
  void anAuthorityThatHasEndedIsNotTrusted() throws IOException {
    Authorities ended = Authorities.read(write("ca", List.of(ENDED_ISSUER)));

    assertThatExceptionOfType(CertificateExpiredException.class)
        .isThrownBy(() -> new CurrentTrust(() -> ended).checkClientTrusted(chain(ENDED_LEAF), "EC"))
        .withMessageContaining("'ended'");
  }

  @Test
  void aConnectionEndsWithTheFirstCertificateOfItsChain() throws Exception {
    Authorities root = Authorities.read(write("ca", List.of(ROOT)));
    OpenConnections connections = new OpenConnections(() -> root, () -> {});
    List<CertificateException> closed = new CopyOnWriteArrayList<>();
    connections.follow(chain(LEAF, ISSUER), true, () -> true, closed::add);
    connections.follow(chain(LEAF, ISSUER), true, () -> false, closed::add);

    connections.sweep(end(ISSUER));
    assertThat(closed).isEmpty();
    connections.sweep(end(ISSUER).plusSeconds(1));
    connections.sweep(end(ISSUER).plusSeconds(2));
    assertThat(closed).singleElement().isInstanceOf(CertificateExpiredException.class);
  }

  /** A file that is written in parts is sound after each certificate. */
  @Test
  void aConnectionOutlastsAuthoritiesThatAreHalfWrittenButNotTheirRemoval() throws Exception {
    Authorities half = Authorities.read(TestCertificates.node("n1").ca());
    Authorities whole = Authorities.read(write("ca", List.of(ROOT)));
    AtomicReference<Authorities> read = new AtomicReference<>(whole);
    OpenConnections connections = new OpenConnections(read::get, () -> {});
    List<CertificateException> closed = new CopyOnWriteArrayList<>();
    Instant now = Instant.now();

    // The lock keeps the timer's sweeps out.
    synchronized (connections) {
      connections.follow(chain(LEAF, ISSUER), true, () -> true, closed::add);
      for (int i = 0; i < 10; i++) {
        read.set(i % 2 == 0 ? half : whole);
        connections.sweep(now);
      }
      assertThat(closed).isEmpty();

      read.set(half);
      for (int i = 0; i < 4; i++) {
        connections.sweep(now);
      }
      assertThat(closed).hasSize(1);
    }
  }

  /** As a resumed session brings it: no handshake has validated it. */
  @Test
  void aChainOfAnotherAuthorityIsNotFollowed() {
    OpenConnections connections = TlsIdentity.load(TestCertificates.node("n1")).connections();

    assertThatExceptionOfType(CertificateException.class)
        .isThrownBy(() -> connections.follow(chain(LEAF, ISSUER), true, () -> true, why -> {}));
  }

  private static Instant end(IssuedCertificate issued) {
    return issued.certificate().getNotAfter().toInstant();
  }

  private static X509Certificate[] chain(IssuedCertificate... issued) {
    return List.of(issued).stream()
        .map(IssuedCertificate::certificate)
        .toArray(X509Certificate[]::new);
  }

  private TlsFiles files(
      List<IssuedCertificate> ca, List<IssuedCertificate> chain, IssuedCertificate own)
      throws IOException {
    Path key = Files.writeString(dir.resolve("key"), PemFile.text(own.key()));
    return new TlsFiles(write("ca", ca), write("chain", chain), key);
  }

  private Path write(String name, List<IssuedCertificate> certificates) throws IOException {
    List<String> texts = new ArrayList<>();
    certificates.forEach(one -> texts.add(PemFile.text(one.certificate())));
    return Files.write(dir.resolve(name), texts);
  }
}
