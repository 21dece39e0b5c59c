package io.raftwood.server.config;

import java.util.List;

/**
 * The HTTP API over TLS.
 *
 * @param port 1..65535, on the address of the HTTP port; 0 = none
 * @param clientCertificates whether a client's certificate stands for its user
 */
public record HttpsConfig(int port, boolean clientCertificates) {
  public static final Setting<Integer> PORT =
      new Setting<>(
          "https.port",
          SettingTypes.integer(0, 65_535),
          "0",
          "Port of the HTTP API over TLS, on the address http.host; 0 = none. Needs tls.ca,"
              + " tls.certificate and tls.key.");

  public static final Setting<Boolean> CLIENT_CERTIFICATES =
      new Setting<>(
          "https.client-certificates",
          SettingTypes.flag(),
          "false",
          "Whether a client's certificate stands for its user, who then needs no password.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(PORT, CLIENT_CERTIFICATES);

  /** Checks the range of {@link Settings}. */
  public HttpsConfig {
    PORT.require(port);
  }
}
