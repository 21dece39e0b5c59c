package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.servers.FreePorts;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code sh} blocks of the tutorial, and those of the README, in one shell for each page.
 * Each must print the {@code text} block that follows it, where {@code ...} stands for anything, or
 * nothing if there is none.
 */
class TutorialIT {
  private static final Path TUTORIAL = Checkout.path("docs/tutorial.md");
  private static final Path README = Checkout.path("README.md");

  /** The README's section that needs hosts; deploy/test/playbook-variables checks its commands. */
  private static final String DEPLOYMENT = "(?ms)^## Deployment$.*?(?=^## )";

  private static final Pattern STEP =
      Pattern.compile("(?ms)^```sh\n(.*?)^```\n(?:\n```text\n(.*?)^```\n)?");
  private static final String END_OF_STEP = "=====";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path home;

  /** The first of three ports each for HTTP, Raft, Redis and Sentinel. */
  private int port;

  @BeforeEach
  void installAsInTheArchive() throws IOException {
    Path lib = Checkout.path(TestSettings.text("lib", "api-server/target/raftwood/lib"));
    Files.copy(
        Checkout.path("raftwood"), home.resolve("raftwood"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.createSymbolicLink(home.resolve("lib"), lib);
    // The class data of PackagedProgram, if another test has made it.
    Files.createSymbolicLink(home.resolve("raftwood.jsa"), lib.resolveSibling("it.jsa"));
    port = FreePorts.consecutive(12);
  }

  @AfterEach
  void stopNodesThatAFailureHasLeft() throws Exception {
    run("shopt -s nullglob; for d in data* */data; do ./raftwood dev stop --data \"$d\"; done");
  }

  @Test
  void theCommandsPrintWhatThePageShows() throws Exception {
    assumeTrue(run("python3 -c 'import rq'").exitCode() == 0, "needs python3-rq");
    assumeTrue(run("command -v curl").exitCode() == 0, "needs curl");
    assertPrintsWhatItShows(Files.readString(TUTORIAL));
  }

  @Test
  void theCommandsOfTheReadmePrintWhatItShows() throws Exception {
    assumeTrue(run("type curl redis-cli").exitCode() == 0, "needs curl and redis-cli");
    assertPrintsWhatItShows(Files.readString(README).replaceFirst(DEPLOYMENT, ""));
  }

  private void assertPrintsWhatItShows(String original) throws Exception {
    String page =
        original
            .replace("26379, 26380, 26381", (port + 9) + ", " + (port + 10) + ", " + (port + 11))
            .replace("-p 6380", "-p " + (port + 7))
            .replace(":8082", ":" + port)
            .replace(":8083", ":" + (port + 1))
            .replace(":8084", ":" + (port + 2));
    List<MatchResult> steps = STEP.matcher(page).results().toList();
    assertThat(steps).isNotEmpty();
    assertThat(STEP.matcher(page).replaceAll("")).as("unchecked blocks").doesNotContain("```");

    Ended shell =
        run(
            steps.stream()
                .map(step -> step.group(1) + "echo " + END_OF_STEP + "\n")
                .collect(Collectors.joining()));

    assertThat(shell.exitCode()).as(shell::output).isZero();
    // HTTP's headers end with CRLF.
    String[] printed = shell.output().replace("\r\n", "\n").split(END_OF_STEP + "\n", -1);
    for (int i = 0; i < steps.size(); i++) {
      String shown = steps.get(i).group(2);
      assertThat(printed[i]).as(steps.get(i)::group).matches(shown == null ? "" : regex(shown));
    }
  }

  private static String regex(String shown) {
    return Arrays.stream(shown.split("\\.\\.\\.", -1))
        .map(Pattern::quote)
        .collect(Collectors.joining("(?s:.*)"));
  }

  private Ended run(String script) throws Exception {
    Path output = Files.createTempFile(home, "shell", ".out");
    ProcessBuilder builder = new ProcessBuilder("bash", "-eo", "pipefail", "-c", script);
    builder.directory(home.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    configure(builder.environment());
    Process shell = builder.start();
    try {
      shell.getOutputStream().close();
      boolean ended = shell.waitFor(8, TimeUnit.MINUTES);
      return new Ended(ended ? shell.exitValue() : -1, Files.readString(output));
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }

  private void configure(Map<String, String> environment) {
    environment.clear();
    // Debian's Python, which sees Debian's packages.
    environment.put("PATH", "/usr/bin:/bin");
    environment.put("HOME", home.toString());
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("RAFTWOOD_JAVA_OPTS", PackagedProgram.QUICK_COMPILER);
    environment.put(PackagedProgram.WARM_UP, "0s");
    environment.put("RAFTWOOD_CLASS_DATA", "manual");
    // Without the optimizing compiler, each first login would take seconds.
    environment.put("RAFTWOOD_AUTH_ITERATIONS", "1000");
    // Its files would stay behind in /dev/shm.
    environment.put("RAFTWOOD_CACHE_ENABLED", "false");
    // A busy machine must cause no election but the one that the page asks for.
    environment.put("RAFTWOOD_RAFT_ELECTION_TIMEOUT", "3s");
    environment.put("RAFTWOOD_DEV_TIMEOUT", "240");
    environment.put("RAFTWOOD_DEV_HTTP_PORT", Integer.toString(port));
    environment.put("RAFTWOOD_DEV_RAFT_PORT", Integer.toString(port + 3));
    environment.put("RAFTWOOD_DEV_REDIS_PORT", Integer.toString(port + 6));
    environment.put("RAFTWOOD_DEV_SENTINEL_PORT", Integer.toString(port + 9));
    environment.put(
        "RAFTWOOD_ENDPOINTS",
        "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(port, port + 1, port + 2));
  }

  private record Ended(int exitCode, String output) {}
}
