package io.raftwood.cli.cluster;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.Validity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Finds a cluster's authority again, and says how long it can issue for. */
final class Authority {
  private Authority() {}

  /**
   * The authority that {@code files} were made with.
   *
   * @param elsewhere where its key was taken, if not left in its place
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
   * {@code days} from now on.
   *
   * @throws CommandFailedException (usage) when the authority ends before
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
