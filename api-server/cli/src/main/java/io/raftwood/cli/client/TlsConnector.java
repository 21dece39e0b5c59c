package io.raftwood.cli.client;

import java.net.HttpURLConnection;
import javax.net.ssl.HttpsURLConnection;

/** TLS setup, separate from {@link NodeClient} so that plain HTTP loads no TLS classes. */
final class TlsConnector {
  private TlsConnector() {}

  /** Configures TLS on {@code connection}, which must not be open yet. */
  static void encrypt(HttpURLConnection connection, Encryption encryption) {
    ((HttpsURLConnection) connection).setSSLSocketFactory(encryption.sockets());
  }
}
