package io.raftwood.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.raftwood.cli.command.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientYamlTest {
  @TempDir private Path dir;

  private Map<String, String> read(String text) throws IOException {
    return ClientYaml.read(Files.writeString(dir.resolve("client.yaml"), text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "---\nendpoints: [a:1, https://b:2]\nca: it's.crt\n...\n",
        "\ufeffendpoints: a:1,https://b:2 # both\r\nuser:\r\nca: \"it's.crt\"",
        "  endpoints:\n  - a:1\n  - 'https://b:2'\n  ca: >\n    it's.crt\n",
        "{\"endpoints\": [\n \"a:1\",\n \"https://b:2\"\n], \"ca\": \"it's.crt\"}"
      })
  void everyWayToWriteItMeansTheSame(String text) throws IOException {
    assertThat(read(text))
        .isEqualTo(Map.of("--endpoints", "a:1,https://b:2", "--ca", dir + "/it's.crt"));
  }

  @Test
  void anEmptyDocumentSaysNothing() throws IOException {
    assertThat(read("")).isEmpty();
    assertThat(read("---\n# user: anna\n")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\nwords", "\nuser: {name: anna}", "\nuser: a: b", "\nname: anna"})
  void aRefusalNamesTheLine(String text) {
    assertThatExceptionOfType(CommandFailedException.class)
        .isThrownBy(() -> read(text))
        .withMessageContaining("client.yaml:2: ");
  }
}
