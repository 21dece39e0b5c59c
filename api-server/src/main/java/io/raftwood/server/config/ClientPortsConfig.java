package io.raftwood.server.config;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Files that the TLS ports for clients use in place of those of {@link TlsConfig}. A public
 * authority issues no certificate that names a node, and one for clients should not be able to.
 *
 * @param ca the authorities of the clients' certificates
 * @param certificate what clients are shown
 * @param key its private key
 */
public record ClientPortsConfig(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
  public static final Setting<Optional<Path>> CA =
      new Setting<>(
          "tls.client-ca",
          SettingTypes.optionalPath(),
          "",
          "Authorities of the clients' certificates, in PEM; empty = tls.ca.");

  public static final Setting<Optional<Path>> CERTIFICATE =
      new Setting<>(
          "tls.server-certificate",
          SettingTypes.optionalPath(),
          "",
          "Certificate and chain for https.port and redis.tls-port, of any authority; empty ="
              + " tls.certificate.");

  public static final Setting<Optional<Path>> KEY =
      new Setting<>(
          "tls.server-key",
          SettingTypes.optionalPath(),
          "",
          "Private key of tls.server-certificate.");

  /** Clients get what nodes get. */
  static final ClientPortsConfig NONE =
      new ClientPortsConfig(Optional.empty(), Optional.empty(), Optional.empty());

  /** Checks that certificate and key come together. */
  public ClientPortsConfig {
    if (certificate.isPresent() != key.isPresent()) {
      throw new ConfigException(
          (key.isEmpty() ? KEY : CERTIFICATE).key()
              + ": is missing; tls.server-certificate and tls.server-key are given together");
    }
  }
}
