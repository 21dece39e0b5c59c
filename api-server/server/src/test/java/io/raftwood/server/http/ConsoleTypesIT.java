package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The console's JavaScript keeps to the types in its comments. */
class ConsoleTypesIT {
  private static final String PROJECT =
      "src/main/resources/io/raftwood/server/http/console/jsconfig.json";

  @Test
  void typesAreRight() throws IOException, InterruptedException {
    Process check;
    try {
      check = new ProcessBuilder("tsc", "-p", PROJECT).redirectErrorStream(true).start();
    } catch (IOException e) {
      abort("no tsc (Debian: node-typescript): " + e.getMessage());
      return;
    }
    String found = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(found).isEmpty();
    assertThat(check.waitFor()).isZero();
  }
}
