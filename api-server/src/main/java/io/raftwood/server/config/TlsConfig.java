package io.raftwood.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Certificates of the node. The three files are given together or not at all.
 *
 * @param ca whom it trusts
 * @param certificate who it is
 * @param key the certificate's private key
 * @param betweenNodes how it speaks with the others; never {@code AUTO}
 * @param clientPorts what the ports for clients use instead
 */
public record TlsConfig(
    Optional<Path> ca,
    Optional<Path> certificate,
    Optional<Path> key,
    BetweenNodes betweenNodes,
    ClientPortsConfig clientPorts) {
  public static final Setting<Optional<Path>> CA =
      new Setting<>(
          "tls.ca",
          SettingTypes.optionalPath(),
          "",
          "Certificates of the trusted authorities, in PEM. In a configuration file, relative paths"
              + " of this section start at that file.");

  public static final Setting<Optional<Path>> CERTIFICATE =
      new Setting<>(
          "tls.certificate",
          SettingTypes.optionalPath(),
          "",
          "The node's certificate and its chain, in PEM. New files are used without a restart.");

  public static final Setting<Optional<Path>> KEY =
      new Setting<>(
          "tls.key",
          SettingTypes.optionalPath(),
          "",
          "The certificate's private key, in PEM (PKCS#8, PKCS#1 or SEC1), without a password.");

  public static final Setting<BetweenNodes> BETWEEN_NODES =
      new Setting<>(
          "tls.between-nodes",
          SettingTypes.choice(BetweenNodes.class),
          "auto",
          "TLS on the Raft port: off; accept = take both, open plain connections; dial = take both,"
              + " open TLS; require = TLS only; auto = require with certificates, else off.");

  /** Those whose relative paths start at the configuration file. */
  static final List<Setting<Optional<Path>>> FILES =
      List.of(
          CA,
          CERTIFICATE,
          KEY,
          ClientPortsConfig.CA,
          ClientPortsConfig.CERTIFICATE,
          ClientPortsConfig.KEY);

  /** Those that this build acts on, in the order of the documentation. */
  static final List<Setting<?>> ALL =
      List.of(
          CA,
          CERTIFICATE,
          KEY,
          BETWEEN_NODES,
          ClientPortsConfig.CA,
          ClientPortsConfig.CERTIFICATE,
          ClientPortsConfig.KEY);

  /** Checks that the files are complete, and decides what {@code AUTO} means. */
  public TlsConfig {
    long given = Stream.of(ca, certificate, key).filter(Optional::isPresent).count();
    if (given == 1 || given == 2) {
      throw new ConfigException(
          missing(ca, certificate)
              + ": is missing; tls.ca, tls.certificate and tls.key are given"
              + " together or not at all");
    }
    if (given == 0 && !clientPorts.equals(ClientPortsConfig.NONE)) {
      throw new ConfigException(
          (clientPorts.ca().isPresent() ? ClientPortsConfig.CA : ClientPortsConfig.CERTIFICATE)
                  .key()
              + ": needs tls.ca, tls.certificate and tls.key");
    }
    if (betweenNodes == BetweenNodes.AUTO) {
      betweenNodes = given == 0 ? BetweenNodes.OFF : BetweenNodes.REQUIRE;
    }
    if (given == 0 && betweenNodes != BetweenNodes.OFF) {
      throw new ConfigException(
          "tls.between-nodes: '"
              + BETWEEN_NODES.type().format(betweenNodes)
              + "' needs certificates: tls.ca, tls.certificate and tls.key");
    }
  }

  /** Whether the node has a certificate. */
  public boolean certified() {
    return certificate.isPresent();
  }

  private static String missing(Optional<Path> ca, Optional<Path> certificate) {
    if (ca.isEmpty()) {
      return CA.key();
    }
    return certificate.isEmpty() ? CERTIFICATE.key() : KEY.key();
  }
}
