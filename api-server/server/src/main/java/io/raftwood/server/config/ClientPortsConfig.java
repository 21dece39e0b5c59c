package io.raftwood.server.config;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Files that the TLS ports for clients use in place of those of {@link TlsConfig}. A public
 * authority issues no certificate that names a node, and one for clients should not be able to.
 */
public record ClientPortsConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Optional<Path>> CA =
      SECTION.add(
          "tls.client-ca",
          SettingTypes.optionalPath(),
          "",
          "CA certificates for client certificates, in PEM; empty = tls.ca.");

  public Optional<Path> ca() {
    return values.get(CA);
  }

  public static final Setting<Optional<Path>> CERTIFICATE =
      SECTION.add(
          "tls.server-certificate",
          SettingTypes.optionalPath(),
          "",
          "Certificate and chain for https.port and redis.tls-port, from any CA; empty ="
              + " tls.certificate.");

  public Optional<Path> certificate() {
    return values.get(CERTIFICATE);
  }

  public static final Setting<Optional<Path>> KEY =
      SECTION.add(
          "tls.server-key",
          SettingTypes.optionalPath(),
          "",
          "Private key of tls.server-certificate.");

  public Optional<Path> key() {
    return values.get(KEY);
  }

  /** Checks that certificate and key come together. */
  public ClientPortsConfig {
    if (values.get(CERTIFICATE).isPresent() != values.get(KEY).isPresent()) {
      throw new ConfigException(
          (values.get(KEY).isEmpty() ? KEY : CERTIFICATE).key()
              + ": is missing; tls.server-certificate and tls.server-key must be set together");
    }
  }
}
