package io.raftwood.server.client.port;

import io.raftwood.tls.CertificateNames;
import io.raftwood.tls.OpenConnections;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.conduits.AbstractStreamSourceConduit;
import org.xnio.conduits.StreamSourceConduit;
import org.xnio.ssl.SslConnection;

/**
 * Passes a client's first bytes only if its certificate is still trusted, which a resumed session
 * does not prove, and closes the connection when the trust ends. Confined to the connection's I/O
 * thread.
 */
final class TrustedReadsConduit extends AbstractStreamSourceConduit<StreamSourceConduit> {
  private static final Logger LOG = LoggerFactory.getLogger(TrustedReadsConduit.class);

  private final SslConnection connection;
  private final StreamConnection socket;
  private final OpenConnections connections;
  private SSLSession checked;
  private Certificate[] chain;

  /** Reads from {@code next}, the TLS of {@code connection} over {@code socket}. */
  TrustedReadsConduit(
      StreamSourceConduit next,
      SslConnection connection,
      StreamConnection socket,
      OpenConnections connections) {
    super(next);
    this.connection = connection;
    this.socket = socket;
    this.connections = connections;
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    return (int) checked(next.read(target));
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
    return checked(next.read(targets, offset, length));
  }

  @SuppressWarnings("ReferenceEquality") // Each handshake makes another session object.
  private long checked(long read) throws SSLException {
    SSLSession session = connection.getSslSession();
    if (read <= 0 || session == checked) {
      return read;
    }
    Certificate[] presented = presented(session);
    try {
      if (checked == null) {
        follow(presented);
      } else if (!Arrays.equals(presented, chain)) {
        throw new CertificateException("another certificate in a renegotiation");
      }
    } catch (CertificateException e) {
      close();
      throw new SSLException("the client's certificate is not trusted", e);
    }
    checked = session;
    chain = presented;
    return read;
  }

  private void follow(Certificate[] presented) throws CertificateException {
    if (presented.length == 0) {
      return;
    }
    connections.follow(
        presented,
        true,
        socket::isOpen,
        why -> {
          LOG.info(
              "Closing a connection of '{}', whose certificate is no longer trusted: {}",
              CertificateNames.subject((X509Certificate) presented[0]),
              why.getMessage());
          close();
        });
  }

  private void close() {
    socket.getIoThread().execute(() -> IoUtils.safeClose(socket));
  }

  private static Certificate[] presented(SSLSession session) {
    try {
      return session.getPeerCertificates();
    } catch (SSLPeerUnverifiedException e) {
      return new Certificate[0];
    }
  }
}
