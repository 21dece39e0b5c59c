package io.raftwood.server.client.settings;

import io.raftwood.tls.TlsIdentity;

/**
 * The settings of the HTTPS port, which serves the HTTP API over TLS.
 *
 * @param host address to bind; a host name or an IP address
 * @param port 0..65535; 0 = any free port
 * @param identity the certificate of the port, and the authorities of its clients
 * @param clientCertificates whether a client's certificate stands for its user
 */
public record HttpsSettings(
    String host, int port, TlsIdentity identity, boolean clientCertificates) {
  public HttpsSettings {
    if (host.isEmpty()) {
      throw new IllegalArgumentException("host is empty");
    }
    Bounds.check("port", port, 0, 65_535);
  }
}
