package io.raftwood.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * This process's TLS certificate and trusted authorities. New files are used from the next
 * handshake on, without a restart.
 */
public final class TlsIdentity {
  private static final int SESSION_SECONDS = 600;

  private final CurrentCredentials credentials;
  private final Optional<TlsIdentity> forClients;
  private final OpenConnections connections;
  private SSLContext context;

  /** The authorities that the sessions of {@code context} began with; empty forbids resuming. */
  private volatile Optional<Authorities> resumable = Optional.empty();

  private TlsIdentity(CurrentCredentials credentials, Optional<TlsIdentity> forClients) {
    this.credentials = credentials;
    this.forClients = forClients;
    // A client that has a new certificate by now would else resume its old session for ever.
    this.connections =
        new OpenConnections(credentials::authorities, () -> resumable = Optional.empty());
  }

  /**
   * The identity in {@code files}, among peers that trust the same authorities.
   *
   * @throws BadCertificateException when a file cannot be used; the message names it and says why
   */
  public static TlsIdentity load(TlsFiles files) {
    return new TlsIdentity(new CurrentCredentials(files, true, System::nanoTime), Optional.empty());
  }

  /**
   * Like {@link #load}, for a server whose certificate may be of another authority than its
   * clients'.
   */
  public static TlsIdentity loadServer(TlsFiles files) {
    return new TlsIdentity(
        new CurrentCredentials(files, false, System::nanoTime), Optional.empty());
  }

  /** This identity towards nodes, and {@code other} towards clients. */
  public TlsIdentity withClients(TlsIdentity other) {
    return new TlsIdentity(credentials, Optional.of(other));
  }

  /** The identity of the ports for clients. */
  public TlsIdentity forClients() {
    return forClients.orElse(this);
  }

  /**
   * The context for a new connection. The handshakes of each use the newest files, but after a
   * change of the authorities there is a new one, which resumes no earlier session.
   */
  public synchronized SSLContext context() {
    Authorities newest = credentials.authorities();
    if (resumable.filter(newest::sameAs).isEmpty()) {
      context = newContext();
      resumable = Optional.of(newest);
    }
    return context;
  }

  private SSLContext newContext() {
    try {
      SSLContext made = SSLContext.getInstance("TLS");
      made.init(
          new KeyManager[] {new CurrentKeys(credentials)},
          new TrustManager[] {new CurrentTrust(credentials::authorities)},
          null);
      made.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
      made.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
      return made;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime has no TLS", e);
    }
  }

  /** The registry for every connection whose peer has presented a certificate. */
  public OpenConnections connections() {
    return connections;
  }

  /** The own certificate, as the newest files have it. */
  public X509Certificate certificate() {
    return credentials.newest().chain().leaf();
  }

  /** When the first of the own certificates expires, or of the authorities above them. */
  public Instant expires() {
    Instant end = credentials.end();
    return forClients.map(TlsIdentity::expires).filter(end::isAfter).orElse(end);
  }
}
