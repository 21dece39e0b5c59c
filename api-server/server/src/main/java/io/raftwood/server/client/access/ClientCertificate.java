package io.raftwood.server.client.access;

import io.raftwood.tls.CertificateNames;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * A client's TLS certificate, parsed once per connection.
 *
 * @param user the user that it identifies; empty if none, as for a node's certificate
 * @param begins the start of its validity
 * @param ends the end of its validity, which the connection may outlive
 */
public record ClientCertificate(Optional<String> user, Instant begins, Instant ends) {
  /** The client certificate of {@code session}, if one was presented. */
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

  /** The user, if the certificate is valid at {@code now}. */
  public Optional<String> userAt(Instant now) {
    return now.isBefore(begins) || now.isAfter(ends) ? Optional.empty() : user;
  }
}
