package io.raftwood.cli.client;

import java.net.HttpURLConnection;
import javax.net.ssl.HttpsURLConnection;

/** Apart from {@link NodeHttpClient}, so that a command without TLS loads none of it. */
final class TlsConnector {
  private TlsConnector() {}

  /** Has {@code connection}, which is not open yet, encrypt as {@code encryption} says. */
  static void encrypt(HttpURLConnection connection, Encryption encryption) {
    ((HttpsURLConnection) connection).setSSLSocketFactory(encryption.sockets());
  }
}
