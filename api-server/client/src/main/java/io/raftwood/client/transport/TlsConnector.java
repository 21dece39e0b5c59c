package io.raftwood.client.transport;

import java.net.HttpURLConnection;
import javax.net.ssl.HttpsURLConnection;

/** TLS setup, separate from {@link HttpTransport} so that plain HTTP loads no TLS classes. */
final class TlsConnector {
  private TlsConnector() {}

  /** Configures TLS on {@code connection}, which must not be open yet. */
  static void encrypt(HttpURLConnection connection, Tls tls) {
    ((HttpsURLConnection) connection).setSSLSocketFactory(tls.sockets());
  }
}
