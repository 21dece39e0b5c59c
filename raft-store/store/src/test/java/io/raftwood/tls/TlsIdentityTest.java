package io.raftwood.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.raftwood.fixtures.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsIdentityTest {
  @TempDir private Path dir;

  @Test
  void nodesRecogniseEachOther() throws Exception {
    X509Certificate[] seen = handshake(TestCertificates.node("n1"), TestCertificates.node("n2"));

    assertThat(CertificateNames.node(seen[0])).contains("n1");
    assertThat(CertificateNames.node(seen[1])).contains("n2");
    assertThat(CertificateNames.addresses(seen[0])).containsExactly("localhost", "127.0.0.1");
  }

  @Test
  void clientIsNoNode() throws Exception {
    X509Certificate[] seen =
        handshake(TestCertificates.node("n1"), TestCertificates.client("anna"));

    assertThat(CertificateNames.node(seen[1])).isEmpty();
    assertThat(CertificateNames.user(seen[1])).contains("anna");
    assertThat(CertificateNames.user(seen[0])).isEmpty();
  }

  @Test
  void strangersAndCertificatesOutOfTimeAreRefused() {
    assertRefused(TestCertificates.nodeOfOtherCluster("n2"));
    assertRefused(TestCertificates.expiredNode("n2"));
    assertRefused(TestCertificates.notYetValidNode("n2"));
  }

  @Test
  void clientCannotPoseAsServer() {
    assertThatExceptionOfType(SSLException.class)
        .isThrownBy(() -> handshake(TestCertificates.client("anna"), TestCertificates.node("n1")));
  }

  @Test
  void newFilesAreUsedAndDamagedOnesAreNot() throws IOException {
    TlsFiles files = copy(TestCertificates.node("n1"));
    AtomicLong now = new AtomicLong();
    CurrentCredentials credentials = new CurrentCredentials(files, true, now::get);
    Credentials first = credentials.newest();

    Files.writeString(files.key(), "damaged");
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));
    assertThat(credentials.newest()).isSameAs(first);

    TlsFiles other = TestCertificates.node("n2");
    Files.copy(other.key(), files.key(), REPLACE_EXISTING);
    Files.copy(other.certificate(), files.certificate(), REPLACE_EXISTING);
    assertThat(credentials.newest()).isSameAs(first);
    now.addAndGet(TimeUnit.SECONDS.toNanos(1));
    assertThat(CertificateNames.node(credentials.newest().chain().leaf())).contains("n2");
    assertThat(credentials.called(first.alias()))
        .as("what a handshake under way began with")
        .isSameAs(first);
  }

  @Test
  void refusalsNameTheFileAndTheCause() throws IOException {
    TlsFiles n1 = TestCertificates.node("n1");
    TlsFiles other = TestCertificates.nodeOfOtherCluster("n1");
    Path missing = dir.resolve("missing");
    Path text = Files.writeString(dir.resolve("text"), "hello");
    Path empty =
        Files.writeString(
            dir.resolve("empty.key"),
            "-----BEGIN EC PRIVATE KEY-----\n-----END EC PRIVATE KEY-----");

    assertBad(new TlsFiles(missing, n1.certificate(), n1.key()), missing + ": there is no such");
    assertBad(new TlsFiles(dir, n1.certificate(), n1.key()), dir + ": not a file");
    assertBad(new TlsFiles(n1.ca(), text, n1.key()), text + ": holds no certificate");
    assertBad(new TlsFiles(n1.ca(), n1.certificate(), text), text + ": holds no private key");
    assertBad(
        new TlsFiles(n1.ca(), n1.certificate(), empty),
        empty + ": the private key in it is damaged");
    assertBad(
        new TlsFiles(n1.ca(), n1.certificate(), other.key()),
        other.key() + ": is not the private key of the certificate in " + n1.certificate());
    assertBad(
        new TlsFiles(other.ca(), n1.certificate(), n1.key()),
        n1.certificate() + ": was not issued by the CA in " + other.ca());
  }

  private static void assertBad(TlsFiles files, String why) {
    assertThatExceptionOfType(BadCertificateException.class)
        .isThrownBy(() -> TlsIdentity.load(files))
        .withMessageContaining(why);
  }

  /** The refused side sees an alert, or a closed connection if it was still writing. */
  private static void assertRefused(TlsFiles client) {
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> handshake(TestCertificates.node("n1"), client));
  }

  private TlsFiles copy(TlsFiles files) throws IOException {
    return new TlsFiles(
        Files.copy(files.ca(), dir.resolve("ca.crt")),
        Files.copy(files.certificate(), dir.resolve("node.crt")),
        Files.copy(files.key(), dir.resolve("node.key")));
  }

  /** The certificates that client and server showed each other: the server's first. */
  private static X509Certificate[] handshake(TlsFiles server, TlsFiles client) throws Exception {
    try (SSLServerSocket listener =
            (SSLServerSocket)
                TlsIdentity.load(server).context().getServerSocketFactory().createServerSocket();
        SSLSocket socket =
            (SSLSocket) TlsIdentity.load(client).context().getSocketFactory().createSocket()) {
      listener.setNeedClientAuth(true);
      listener.bind(new InetSocketAddress("127.0.0.1", 0));
      CompletableFuture<X509Certificate> accepted =
          CompletableFuture.supplyAsync(
              () -> accept(listener), Thread.ofPlatform().daemon()::start);
      socket.connect(listener.getLocalSocketAddress());
      socket.startHandshake();
      // A server of TLS 1.3 looks at the client's certificate after the client's handshake.
      if (socket.getInputStream().read() < 0) {
        throw new SSLException("the server closed the connection");
      }
      return new X509Certificate[] {
        (X509Certificate) socket.getSession().getPeerCertificates()[0], accepted.join()
      };
    }
  }

  private static X509Certificate accept(SSLServerSocket listener) {
    try (SSLSocket accepted = (SSLSocket) listener.accept()) {
      accepted.startHandshake();
      accepted.getOutputStream().write(1);
      return (X509Certificate) accepted.getSession().getPeerCertificates()[0];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
