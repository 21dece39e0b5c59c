package io.raftwood.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A certificate chain. It is valid only while all its certificates are.
 *
 * @param certificates at least one, the leaf first
 */
record Chain(List<X509Certificate> certificates) {
  /** The chain of the first of {@code certificates}; the others may be in any order. */
  static Chain of(List<X509Certificate> certificates, Instant now) {
    return new Chain(certificates.subList(0, 1)).extended(certificates, now);
  }

  /** Puts the chain last that is valid {@code now} and for longest. */
  static Comparator<Chain> byValidity(Instant now) {
    return Comparator.comparing((Chain chain) -> chain.isValid(now)).thenComparing(Chain::end);
  }

  X509Certificate leaf() {
    return certificates.get(0);
  }

  X509Certificate top() {
    return certificates.getLast();
  }

  /** This chain, continued towards its root as far as {@code issuers} reach. */
  Chain extended(List<X509Certificate> issuers, Instant now) {
    if (isRoot(top())) {
      return this;
    }
    // An authority that was renewed with the same key may be there twice.
    Optional<Chain> issuer =
        issuers.stream()
            .filter(one -> !certificates.contains(one) && issued(one, top()))
            .map(one -> new Chain(List.of(one)))
            .max(byValidity(now));
    if (issuer.isEmpty()) {
      return this;
    }
    List<X509Certificate> longer = new ArrayList<>(certificates);
    longer.add(issuer.get().leaf());
    return new Chain(longer).extended(issuers, now);
  }

  /** When the first of the certificates expires. */
  Instant end() {
    return certificates.stream()
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  boolean isValid(Instant now) {
    return invalidity(now).isEmpty();
  }

  /** Which certificate is not valid {@code now}, if there is one. */
  Optional<CertificateException> invalidity(Instant now) {
    for (X509Certificate certificate : certificates) {
      Instant begin = certificate.getNotBefore().toInstant();
      Instant end = certificate.getNotAfter().toInstant();
      if (now.isAfter(end)) {
        return Optional.of(new CertificateExpiredException(name(certificate) + " ended " + end));
      }
      if (now.isBefore(begin)) {
        return Optional.of(
            new CertificateNotYetValidException(name(certificate) + " begins " + begin));
      }
    }
    return Optional.empty();
  }

  private static String name(X509Certificate certificate) {
    return "the certificate of '" + CertificateNames.subject(certificate) + "'";
  }

  /** Whether {@code certificate} is self-signed. */
  static boolean isRoot(X509Certificate certificate) {
    return issued(certificate, certificate);
  }

  /** Whether {@code issuer} has signed {@code certificate}. */
  static boolean issued(X509Certificate issuer, X509Certificate certificate) {
    if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
