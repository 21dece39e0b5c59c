package io.raftwood.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TlsConfigTest {
  private static final Optional<Path> FILE = Optional.of(Path.of("file"));
  private static final Optional<Path> NONE = Optional.empty();

  @Test
  void autoRequiresTlsOnceThereIsACertificate() {
    assertThat(tls(FILE, FILE, FILE, BetweenNodes.AUTO).betweenNodes())
        .isEqualTo(BetweenNodes.REQUIRE);
    assertThat(tls(NONE, NONE, NONE, BetweenNodes.AUTO).betweenNodes()).isEqualTo(BetweenNodes.OFF);
    assertThat(tls(FILE, FILE, FILE, BetweenNodes.ACCEPT).betweenNodes())
        .isEqualTo(BetweenNodes.ACCEPT);
  }

  @Test
  void filesAreGivenTogetherOrNotAtAll() {
    assertRefused(NONE, FILE, FILE, BetweenNodes.AUTO, "tls.ca: is missing");
    assertRefused(FILE, NONE, NONE, BetweenNodes.AUTO, "tls.certificate: is missing");
    assertRefused(FILE, FILE, NONE, BetweenNodes.AUTO, "tls.key: is missing");
    assertRefused(NONE, NONE, NONE, BetweenNodes.DIAL, "tls.between-nodes: 'dial' needs");
  }

  @Test
  void filesForClientsAddToThoseOfTheNode() {
    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(
            () -> new TlsConfig(SettingValues.DEFAULTS.with(ClientPortsConfig.CERTIFICATE, FILE)))
        .withMessageContaining("tls.server-key: is missing");
    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> new TlsConfig(SettingValues.DEFAULTS.with(ClientPortsConfig.CA, FILE)))
        .withMessageContaining("tls.client-ca: needs tls.ca");
  }

  private static TlsConfig tls(
      Optional<Path> ca,
      Optional<Path> certificate,
      Optional<Path> key,
      BetweenNodes betweenNodes) {
    return new TlsConfig(
        SettingValues.DEFAULTS
            .with(TlsConfig.CA, ca)
            .with(TlsConfig.CERTIFICATE, certificate)
            .with(TlsConfig.KEY, key)
            .with(TlsConfig.BETWEEN_NODES, betweenNodes));
  }

  private static void assertRefused(
      Optional<Path> ca,
      Optional<Path> certificate,
      Optional<Path> key,
      BetweenNodes betweenNodes,
      String why) {
    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> tls(ca, certificate, key, betweenNodes))
        .withMessageContaining(why);
  }

  @Test
  void relativeFilesStartAtTheConfiguration() {
    Path file = Path.of("/etc/raftwood/raftwood.yaml");

    assertThat(new GivenValue("node.key", "").besides(file).text())
        .isEqualTo("/etc/raftwood/node.key");
    assertThat(new GivenValue("/run/node.key", "").besides(file).text()).isEqualTo("/run/node.key");
    assertThat(new GivenValue("", "").besides(file).text()).isEmpty();
  }
}
