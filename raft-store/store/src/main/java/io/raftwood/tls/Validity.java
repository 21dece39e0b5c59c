package io.raftwood.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * A certificate's validity period.
 *
 * @param startsIn from now on; negative when it began in the past
 * @param days from its start
 */
public record Validity(Duration startsIn, int days) {
  /** Clocks of nodes differ: a certificate is valid at once on one whose clock is an hour late. */
  private static final Duration CLOCK_MARGIN = Duration.ofHours(-1);

  /** {@code days} from now on. */
  public static Validity ofDays(int days) {
    return new Validity(CLOCK_MARGIN, days);
  }

  /**
   * Like this period, but beginning after {@code old} does, whatever this machine's clock says: of
   * two certificates for one name, the later one counts.
   */
  public Validity after(X509Certificate old) {
    Duration next = Duration.between(Instant.now(), old.getNotBefore().toInstant()).plusSeconds(2);
    return next.compareTo(startsIn) > 0 ? new Validity(next, days) : this;
  }
}
