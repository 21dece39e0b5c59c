package io.raftwood.server.client.access;

import io.raftwood.tls.CertificateNames;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * What a client has shown in its handshake, read once for a connection.
 *
 * @param user whom it stands for; empty if for no user, as a node's
 * @param begins when it begins to hold
 * @param ends when it ends, which the connection may outlive
 */
public record ClientCertificate(Optional<String> user, Instant begins, Instant ends) {
  /** That of the client of {@code session}, if it has shown one. */
  public static Optional<ClientCertificate> shown(SSLSession session) {
    try {
      Certificate first = session.getPeerCertificates()[0];
      X509Certificate own = (X509Certificate) first;
      return Optional.of(
          new ClientCertificate(
              CertificateNames.user(own),
              own.getNotBefore().toInstant(),
              own.getNotAfter().toInstant()));
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  /** The user, as long as the certificate holds. */
  public Optional<String> userAt(Instant now) {
    return now.isBefore(begins) || now.isAfter(ends) ? Optional.empty() : user;
  }
}
