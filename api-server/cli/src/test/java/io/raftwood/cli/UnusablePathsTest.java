package io.raftwood.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each command fails at its path, before it connects to anything. */
class UnusablePathsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "backup save @/missing/b, no such directory",
    "backup rotate --keep 1 @/missing, no such directory",
    "backup inspect @/missing, no such file",
    "backup restore @, a directory",
    "kv put k --file @/missing, no such file",
    "import @/missing, no such file",
    "import redis://SERVER --state @/missing/s, no such directory",
    "import redis://SERVER --follow --state @/file/s, not a directory",
    "cluster new --nodes n1=127.0.0.1 --out @/file/c, not a directory",
    "man @/file, a file of that name exists",
    "bench scale --directory @/file, a file of that name exists"
  })
  void thePathAndTheCauseAreNamed(String line, String cause) throws IOException {
    Files.createFile(directory.resolve("file"));
    CliRun run;
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String server = "127.0.0.1:" + silent.getLocalPort();
      run =
          CliRun.with(
              config -> 0,
              Map.of("RAFTWOOD_ENDPOINTS", server),
              Stream.of(line.replace("SERVER", server).split(" "))
                  .map(word -> word.replace("@", directory.toString()))
                  .toArray(String[]::new));
    }
    assertThat(run.err())
        .contains(directory.toString())
        .containsIgnoringCase(cause)
        .doesNotContain("Exception");
    assertThat(run.exitCode()).isEqualTo(1);
  }
}
