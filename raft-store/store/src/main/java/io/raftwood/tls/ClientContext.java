package io.raftwood.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Makes the TLS context of a client, which needs no certificate of its own. It reads the files
 * once, and needs no library: short commands have none.
 */
public final class ClientContext {
  private ClientContext() {}

  /**
   * A context that trusts {@code ca}, or without it this machine's default authorities.
   *
   * @param certificate who the client is; any authority may have issued it. It needs {@code key}
   * @throws BadCertificateException when a file is missing or cannot be used
   */
  public static SSLContext of(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
    if (certificate.isPresent() != key.isPresent()) {
      throw new BadCertificateException("a certificate and its key are given together");
    }
    Optional<Authorities> authorities = ca.map(Authorities::read);
    List<X509Certificate> issuers = authorities.map(Authorities::certificates).orElse(List.of());
    KeyManager[] keys =
        certificate.stream()
            .map(file -> Credentials.read(file, key.get(), issuers, "client").keys())
            .toArray(KeyManager[]::new);
    try {
      if (authorities.isEmpty() && certificate.isEmpty()) {
        return SSLContext.getDefault();
      }
      SSLContext context = SSLContext.getInstance("TLS");
      // Null stands for the authorities of this machine.
      TrustManager[] trust =
          authorities.isEmpty() ? null : new TrustManager[] {new CurrentTrust(authorities::get)};
      context.init(keys, trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime has no TLS", e);
    }
  }
}
