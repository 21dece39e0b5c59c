package io.raftwood.server.client.port;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Daemons;
import io.raftwood.server.client.settings.HttpsSettings;
import io.undertow.protocols.ssl.UndertowXnioSsl;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.xnio.IoUtils;
import org.xnio.OptionMap;
import org.xnio.Options;
import org.xnio.SslClientAuthMode;
import org.xnio.StreamConnection;
import org.xnio.Xnio;
import org.xnio.XnioExecutor;
import org.xnio.conduits.ConduitStreamSourceChannel;
import org.xnio.ssl.SslConnection;

/**
 * The TLS layer between a socket and a protocol. Handshake signatures run on their own thread with
 * a bounded queue, so a burst of new connections does not delay established ones. Thread-safe.
 */
final class TlsLayer {
  private static final int WAITING_MAX = 1024;

  private final HttpsSettings settings;
  private final UndertowXnioSsl tls;
  private final OptionMap options;
  private final Duration handshake;
  private final Bytes plainReply;
  private final ThreadPoolExecutor signatures = handshakePool();

  /**
   * Encrypts as {@code settings} say.
   *
   * @param handshake the handshake timeout, after which the connection closes
   * @param plainReply sent to a client that does not use TLS
   */
  TlsLayer(HttpsSettings settings, Duration handshake, Bytes plainReply) {
    this.settings = settings;
    this.handshake = handshake;
    this.plainReply = plainReply;
    this.tls =
        new UndertowXnioSsl(
            Xnio.getInstance(), OptionMap.EMPTY, settings.identity().context(), signatures);
    this.options =
        OptionMap.create(
            Options.SSL_CLIENT_AUTH_MODE,
            settings.clientCertificates()
                ? SslClientAuthMode.REQUESTED
                : SslClientAuthMode.NOT_REQUESTED);
  }

  /**
   * Serves the newest first. In the order of arrival, a backlog longer than the clients' timeout
   * would never end: each handshake would be for a client that has given up and queued again.
   */
  static ThreadPoolExecutor handshakePool() {
    return Daemons.pool(
        "http-handshakes",
        1,
        new LinkedBlockingDeque<>(WAITING_MAX) {
          @Override
          public boolean offer(Runnable task) {
            return offerFirst(task);
          }
        });
  }

  /** Wraps {@code socket} in TLS; the handshake has yet to happen. */
  StreamConnection over(StreamConnection socket) {
    ConduitStreamSourceChannel raw = socket.getSourceChannel();
    raw.setConduit(
        new PlaintextRejectionConduit(raw.getConduit(), socket.getSinkChannel(), plainReply));
    tls.updateSSLContext(settings.identity().context());
    SslConnection connection = tls.wrapExistingConnection(socket, options, false);
    XnioExecutor.Key late =
        socket
            .getIoThread()
            .executeAfter(
                () -> IoUtils.safeClose(socket), handshake.toMillis(), TimeUnit.MILLISECONDS);
    connection.getHandshakeSetter().set(greeted -> late.remove());
    ConduitStreamSourceChannel source = connection.getSourceChannel();
    if (settings.clientCertificates()) {
      source.setConduit(
          new TrustedReadsConduit(
              source.getConduit(), connection, socket, settings.identity().connections()));
    }
    source.setConduit(new HeldReadsConduit(source.getConduit(), source));
    return connection;
  }

  /** Stops the thread and abandons queued handshakes. */
  void stop() {
    signatures.shutdownNow();
  }
}
