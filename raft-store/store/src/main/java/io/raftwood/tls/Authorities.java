package io.raftwood.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The trusted authorities of one file: roots or intermediates.
 *
 * @param pkix validates chains, but ignores the dates of the authorities themselves: {@link
 *     #validUntil} checks those
 */
record Authorities(List<X509Certificate> certificates, X509ExtendedTrustManager pkix) {
  /**
   * Reads {@code file}.
   *
   * @throws BadCertificateException when it cannot be used
   */
  static Authorities read(Path file) {
    List<X509Certificate> certificates = PemFile.certificates(file);
    try {
      KeyStore store = Credentials.emptyStore();
      for (int i = 0; i < certificates.size(); i++) {
        store.setCertificateEntry("ca" + i, certificates.get(i));
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return new Authorities(
          certificates, (X509ExtendedTrustManager) factory.getTrustManagers()[0]);
    } catch (GeneralSecurityException | IOException e) {
      throw new BadCertificateException(file + ": cannot be used for TLS", e);
    }
  }

  /** Whether {@code other} holds the same certificates. */
  boolean sameAs(Authorities other) {
    return certificates.equals(other.certificates);
  }

  /**
   * The best path from the leaf of {@code chain} to one of the authorities, and on to its root if
   * that is here too. What the chain holds beyond, such as an expired cross-signature, is left out.
   */
  Optional<Chain> path(Chain chain, Instant now) {
    return IntStream.rangeClosed(1, chain.certificates().size())
        .mapToObj(length -> new Chain(chain.certificates().subList(0, length)))
        .map(start -> start.extended(certificates, now))
        .filter(path -> certificates.contains(path.top()))
        .max(Chain.byValidity(now));
  }

  /**
   * When a chain expires that {@link #pkix} has accepted.
   *
   * @throws CertificateException when it, or its authority, is not valid {@code now}
   */
  Instant validUntil(X509Certificate[] presented, Instant now) throws CertificateException {
    Chain chain = Chain.of(List.of(presented), now);
    Chain path = path(chain, now).orElse(chain);
    Optional<CertificateException> invalidity = path.invalidity(now);
    if (invalidity.isPresent()) {
      throw invalidity.get();
    }
    return path.end();
  }
}
