package io.raftwood.cli.cluster;

import io.raftwood.bytes.IoErrors;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.CertificateNames;
import io.raftwood.tls.PemFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A report of the owners and expiry dates of certificates. */
final class CertificateTable {
  private static final Duration SOON = Duration.ofDays(30);

  private final Instant now;
  private final List<String> lines = new ArrayList<>();
  private boolean allLast = true;

  CertificateTable(Instant now) {
    this.now = now;
  }

  /** Adds the distinct certificates in the file or directory {@code place}. */
  CertificateTable add(Path place) {
    if (!Files.exists(place)) {
      add(place + ": no such file or directory", false);
      return this;
    }
    try (Stream<Path> files = Files.walk(place)) {
      List<X509Certificate> seen = new ArrayList<>();
      files
          .filter(file -> file.equals(place) || file.toString().endsWith(".crt"))
          .filter(Files::isRegularFile)
          .sorted()
          .forEach(file -> add(file, seen));
    } catch (IOException | UncheckedIOException e) {
      add(place + ": cannot be read: " + IoErrors.describe(e), false);
    }
    if (lines.isEmpty()) {
      add(place + ": no certificate found", false);
    }
    return this;
  }

  private void add(Path file, List<X509Certificate> seen) {
    try {
      for (X509Certificate certificate : PemFile.certificates(file)) {
        if (!seen.contains(certificate)) {
          seen.add(certificate);
          add(file + ": " + whose(certificate) + ", " + until(certificate), lasts(certificate));
        }
      }
    } catch (BadCertificateException e) {
      add(e.getMessage(), false);
    }
  }

  private void add(String line, boolean lasts) {
    lines.add(line);
    allLast &= lasts;
  }

  /** The owner of {@code certificate}: {@code node n1 at db1.example}. */
  static String whose(X509Certificate certificate) {
    if (certificate.getBasicConstraints() >= 0) {
      return "the CA of " + CertificateNames.subject(certificate);
    }
    return CertificateNames.node(certificate)
        .map(name -> "node " + name + " at " + addresses(certificate))
        .or(() -> CertificateNames.user(certificate).map(name -> "a client, user " + name))
        .orElseGet(
            () -> "neither a node nor a user (" + CertificateNames.subject(certificate) + ")");
  }

  private static String addresses(X509Certificate certificate) {
    return String.join(", ", CertificateNames.addresses(certificate));
  }

  private String until(X509Certificate certificate) {
    Instant begin = certificate.getNotBefore().toInstant();
    Instant end = certificate.getNotAfter().toInstant();
    if (now.isBefore(begin)) {
      return "NOT VALID BEFORE " + day(begin);
    }
    if (now.isAfter(end)) {
      return "EXPIRED on " + day(end);
    }
    return lasts(certificate)
        ? "until " + day(end)
        : "EXPIRES IN " + Duration.between(now, end).toDays() + " DAYS, on " + day(end);
  }

  private boolean lasts(X509Certificate certificate) {
    return now.plus(SOON).isBefore(certificate.getNotAfter().toInstant())
        && !now.isBefore(certificate.getNotBefore().toInstant());
  }

  /** The UTC date of {@code instant}. */
  static String day(Instant instant) {
    return instant.atZone(ZoneOffset.UTC).toLocalDate().toString();
  }

  /** Whether every certificate is valid now and for another 30 days. */
  boolean allLast() {
    return allLast;
  }

  /** One line for each certificate. */
  List<String> lines() {
    return List.copyOf(lines);
  }
}
