package io.raftwood.server.config;

/** The HTTP API over TLS. */
public record HttpsConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Integer> PORT =
      SECTION.add(
          "https.port",
          SettingTypes.integer(0, 65_535),
          "0",
          "Port of the HTTP API over TLS, on the address http.host; 0 = none. Needs tls.ca,"
              + " tls.certificate and tls.key.");

  public int port() {
    return values.get(PORT);
  }

  public static final Setting<Boolean> CLIENT_CERTIFICATES =
      SECTION.add(
          "https.client-certificates",
          SettingTypes.flag(),
          "false",
          "Whether a client certificate authenticates its user, who then needs no password.");

  public boolean clientCertificates() {
    return values.get(CLIENT_CERTIFICATES);
  }
}
