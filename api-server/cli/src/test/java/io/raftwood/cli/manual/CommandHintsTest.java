package io.raftwood.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandHintsTest {
  @ParameterizedTest
  @CsvSource({
    "stop, raftwood dev stop",
    "start, raftwood dev --detach",
    "status, raftwood admin status",
    "put a b, raftwood kv put",
    "get a, raftwood kv get",
    "set a b, raftwood kv put",
    "delete a, raftwood kv del",
    "keys, raftwood kv keys",
    "kill 1, raftwood dev kill",
    "check, raftwood admin check",
    "help, raftwood --help",
    "sevrer, raftwood server",
    "kv set greeting hello, raftwood kv put greeting",
    "kv delete a, raftwood kv del",
    "kv ls, raftwood kv keys",
    "kv hget t f, raftwood kv hash get",
    "admin stauts, raftwood admin status",
    "tree ls, raftwood tree list",
    "frobnicate, ",
  })
  void aWrongCommandNamesTheRightOne(String typed, String meant) {
    CliRun run = CliRun.of(typed.split(" "));
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err().lines().findFirst().orElse("")).contains(": there is no command '");
    if (meant == null) {
      assertThat(run.err()).doesNotContain("Did you mean");
    } else {
      assertThat(run.err()).contains("\nDid you mean '" + meant + "'");
    }
  }

  @Test
  void aWrongOptionNamesTheRightOne() {
    assertThat(CliRun.of("server", "--cofig", "x").err())
        .contains("Unknown options: '--cofig'")
        .contains("--config");
  }
}
