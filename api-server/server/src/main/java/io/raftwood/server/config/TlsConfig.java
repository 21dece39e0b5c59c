package io.raftwood.server.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Certificates of the node. The three files are given together or not at all. */
public record TlsConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Optional<Path>> CA =
      SECTION.add("tls.ca", SettingTypes.optionalPath(), "", "Trusted CA certificates, in PEM.");

  public Optional<Path> ca() {
    return values.get(CA);
  }

  public static final Setting<Optional<Path>> CERTIFICATE =
      SECTION.add(
          "tls.certificate",
          SettingTypes.optionalPath(),
          "",
          "The node's certificate and its chain, in PEM. New files are used without a restart.");

  public Optional<Path> certificate() {
    return values.get(CERTIFICATE);
  }

  public static final Setting<Optional<Path>> KEY =
      SECTION.add(
          "tls.key",
          SettingTypes.optionalPath(),
          "",
          "The certificate's private key, in PEM (PKCS#8, PKCS#1 or SEC1), without a password.");

  public Optional<Path> key() {
    return values.get(KEY);
  }

  public static final Setting<BetweenNodes> BETWEEN_NODES =
      SECTION.add(
          "tls.between-nodes",
          SettingTypes.choice(BetweenNodes.class),
          "auto",
          "TLS on the Raft port: off; accept = accept both, open plain connections; dial ="
              + " accept both, open TLS; require = TLS only; auto = require if there are"
              + " certificates, otherwise off.");

  /** Never {@code AUTO}. */
  public BetweenNodes betweenNodes() {
    return values.get(BETWEEN_NODES);
  }

  /** Checks that the files are complete, and decides what {@code AUTO} means. */
  public TlsConfig {
    ClientPortsConfig clientPorts = new ClientPortsConfig(values);
    Optional<Path> ca = values.get(CA);
    Optional<Path> certificate = values.get(CERTIFICATE);
    long given = Stream.of(ca, certificate, values.get(KEY)).filter(Optional::isPresent).count();
    if (given == 1 || given == 2) {
      throw new ConfigException(
          missing(ca, certificate)
              + ": is missing; tls.ca, tls.certificate and tls.key must be set together or not at"
              + " all");
    }
    if (given == 0 && (clientPorts.ca().isPresent() || clientPorts.certificate().isPresent())) {
      throw new ConfigException(
          (clientPorts.ca().isPresent() ? ClientPortsConfig.CA : ClientPortsConfig.CERTIFICATE)
                  .key()
              + ": needs tls.ca, tls.certificate and tls.key");
    }
    if (values.get(BETWEEN_NODES) == BetweenNodes.AUTO) {
      values = values.with(BETWEEN_NODES, given == 0 ? BetweenNodes.OFF : BetweenNodes.REQUIRE);
    }
    BetweenNodes betweenNodes = values.get(BETWEEN_NODES);
    if (given == 0 && betweenNodes != BetweenNodes.OFF) {
      throw new ConfigException(
          "tls.between-nodes: '"
              + BETWEEN_NODES.type().format(betweenNodes)
              + "' needs certificates: tls.ca, tls.certificate and tls.key");
    }
  }

  /** Whether the node has a certificate. */
  public boolean certified() {
    return certificate().isPresent();
  }

  public ClientPortsConfig clientPorts() {
    return new ClientPortsConfig(values);
  }

  private static String missing(Optional<Path> ca, Optional<Path> certificate) {
    if (ca.isEmpty()) {
      return CA.key();
    }
    return certificate.isEmpty() ? CERTIFICATE.key() : KEY.key();
  }
}
