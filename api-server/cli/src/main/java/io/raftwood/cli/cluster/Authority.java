package io.raftwood.cli.cluster;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.Validity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Loads a cluster's certificate authority (CA), and limits validities to its lifetime. */
final class Authority {
  private Authority() {}

  /**
   * The CA that issued the certificates in {@code files}.
   *
   * @param elsewhere the CA's directory, if it was moved
   * @throws BadCertificateException when its files cannot be used
   */
  static CertificateAuthority load(ClusterFiles files, Optional<Path> elsewhere) {
    Path directory = elsewhere.orElseGet(files::authority);
    try {
      return CertificateAuthority.load(
          directory.resolve(ClusterFiles.AUTHORITY), directory.resolve(ClusterFiles.AUTHORITY_KEY));
    } catch (BadCertificateException e) {
      throw new BadCertificateException(
          e.getMessage() + (elsewhere.isPresent() ? "" : "; give its directory with --ca DIR"), e);
    }
  }

  /**
   * A validity of {@code days} from now.
   *
   * @throws CommandFailedException (usage) if the CA expires earlier
   */
  static Validity validity(CertificateAuthority authority, int days) {
    Instant end = authority.own().certificate().getNotAfter().toInstant();
    long left = Duration.between(Instant.now(), end).toDays();
    if (days < 1 || days > left) {
      throw CommandFailedException.usage(
          "--days: '"
              + days
              + "' is out of range; allowed: 1.."
              + left
              + ", until the CA certificate expires");
    }
    return Validity.ofDays(days);
  }
}
