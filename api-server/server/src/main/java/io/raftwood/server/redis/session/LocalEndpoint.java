package io.raftwood.server.redis.session;

import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.store.CrossingCounter;
import io.raftwood.tls.CertificateNames;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLSession;

/**
 * This node's end of a connection.
 *
 * @param address at which the client has reached it
 * @param bound the host that the port was opened on, as it is configured
 * @param tls the session, once the handshake is over
 */
public record LocalEndpoint(
    InetSocketAddress address, String bound, Supplier<Optional<SSLSession>> tls, PortMode mode) {
  /** Without TLS. */
  public static LocalEndpoint plain(InetSocketAddress address) {
    return new LocalEndpoint(
        address, address.getHostString(), Optional::empty, PortMode.STANDALONE);
  }

  /** Whether it is a Sentinel port, which has no data commands. */
  public boolean sentinel() {
    return mode.equals(PortMode.SENTINEL);
  }

  /** Tells the split guard of a request at this port. */
  public void count(CrossingCounter crossings, String name, RedisCommand command) {
    if (mode.isCluster()) {
      crossings.countBatched(name, command);
    } else {
      crossings.count(name, command);
    }
  }

  /** The {@code options} of a request, as it has them at this port. */
  public RequestOptions adapt(RequestOptions options) {
    return mode.isCluster() ? options.asBatched() : options;
  }

  public PortMode.Replication replication() {
    return mode.replication(this);
  }

  /**
   * The host to which the client can connect again: the IP address, unless the certificate lacks it
   * and has the name that the client has used.
   */
  public String host() {
    String ip = address.getAddress().getHostAddress();
    return tls.get().flatMap(session -> certified(session, ip)).orElse(ip);
  }

  private Optional<String> certified(SSLSession session, String ip) {
    X509Certificate own = (X509Certificate) session.getLocalCertificates()[0];
    Stream<String> asked =
        ((ExtendedSSLSession) session)
            .getRequestedServerNames().stream()
                .filter(SNIHostName.class::isInstance)
                .map(name -> ((SNIHostName) name).getAsciiName());
    // Java's clients do not send a name that has no dot.
    Stream<String> unsent = Stream.of(bound).filter(name -> !name.contains("."));
    return Stream.concat(Stream.of(ip), Stream.concat(asked, unsent))
        .filter(host -> CertificateNames.covers(own, host))
        .findFirst();
  }
}
