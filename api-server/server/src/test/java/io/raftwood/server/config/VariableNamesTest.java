package io.raftwood.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariableNamesTest {
  private final VariableNames names = new VariableNames(Settings.all());

  @ParameterizedTest
  @CsvSource({
    "HTTPPORT, HTTP_PORT",
    "HTP_PORT, HTTP_PORT",
    "LOGLEVEL, LOG_LEVEL",
    "LOG_LEVLE, LOG_LEVEL",
    "DATA_DIR, NODE_DATA_DIR",
    "ELECTION_TIMEOUT, RAFT_ELECTION_TIMEOUT",
    "INSECUR, INSECURE",
    "REDIS_MASTERNAME, REDIS_MASTER_NAME",
  })
  void whatResemblesASettingNamesIt(String given, String meant) {
    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> names.key("RAFTWOOD_" + given, "1"))
        .withMessage(
            "environment: unknown variable 'RAFTWOOD_%s'; did you mean 'RAFTWOOD_%s'?",
            given, meant);
  }

  /** Release 1.0.0 started with these. */
  @ParameterizedTest
  @ValueSource(
      strings = {"MASTER_NAME", "DRAIN_DELAY", "ANNOUNCE_HOST", "SENTINEL_PORT", "NODEDRAIN_DELAY"})
  void whatResemblesOnlyALaterSettingIsLeftAlone(String given) {
    assertThat(names.key("RAFTWOOD_" + given, "1")).isEmpty();
  }

  @Test
  void aNewSettingInANewSectionMakesNoVariableAMistake() {
    Setting<?> added = new Setting<>("trace.slow-only", SettingTypes.flag(), "false", "");
    VariableNames later = new VariableNames(List.of(HttpConfig.PORT, added));
    assertThat(later.key("RAFTWOOD_TRACE_SLOW_ONLY", "true")).contains("trace.slow-only");
    for (String stray : List.of("SLOW_ONLY", "TRACE_ID", "TRACESLOWONLY")) {
      assertThat(later.key("RAFTWOOD_" + stray, "1")).isEmpty();
    }
  }

  @Test
  void everySettingHasItsVariable() {
    for (Setting<?> setting : Settings.all()) {
      assertThat(names.key(setting.variable(), "x")).contains(setting.key());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SERVICE_HOST, 10.0.0.1",
    "SERVICE_PORT, 8082",
    "SERVICE_PORT_HTTP, 8082",
    "PORT, tcp://10.0.0.1:8082",
    "PORT_8082_TCP, tcp://10.0.0.1:8082",
    "PORT_8082_TCP_PROTO, tcp",
    "PORT_8082_TCP_PORT, 8082",
    "PORT_8082_TCP_ADDR, 10.0.0.1",
    "XYZ_SERVICE_HOST, 10.0.0.1",
    "XYZ_PORT_53_UDP_ADDR, 10.0.0.1",
    "HTTP_SERVICE_HOST, 10.0.0.1",
    "HTTP_SERVICE_PORT_HTTP, 8082",
    "HTTP_PORT, tcp://10.0.0.1:8082",
    "HTTP_PORT_8082_TCP_ADDR, 10.0.0.1",
    "HEAP, 1g",
    "JAVA_OPTS, -Dx=y",
    "SERVER_FLAGS, -Xmx1g",
    "PASSWORD, secret",
    "PURGE_DATA, yes",
  })
  void whatIsSomebodyElsesIsLeftAlone(String given, String value) {
    assertThat(names.key("RAFTWOOD_" + given, value)).isEmpty();
  }
}
