package io.raftwood.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StandardStreamsTest {
  /** As {@code echo secret | raftwood user add alice} has it. */
  @Test
  void allOfAPipeCanBeRead() throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Echo.class.getName())
            .redirectErrorStream(true)
            .start();
    try (OutputStream in = process.getOutputStream()) {
      in.write("secret\n".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(process.getInputStream()).hasContent("secret\n");
  }

  /** Writes what it reads. */
  static final class Echo {
    private Echo() {}

    public static void main(String[] arguments) throws IOException {
      StandardStreams streams = StandardStreams.ofProcess();
      streams.out().write(streams.in().readAllBytes());
    }
  }
}
