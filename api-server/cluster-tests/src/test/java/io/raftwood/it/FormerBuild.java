package io.raftwood.it;

import io.raftwood.fixtures.Checkout;
import io.raftwood.level.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The programs of the releases, oldest first, built from the history by {@code former/build}. */
public enum FormerBuild {
  /** The first whose data and messages every later one understands. */
  FIRST("5ab5262", 1),
  WITH_REDIS("c4524c9c", 5),
  V1_0_0("ffdbfc6a", 6),
  V1_1_0("a86e8e2e", 7),
  V1_2_0("428c4672", 8),
  V1_3_0("f0170776", 9);

  private static final int NO_SUCH_COMMIT = 77;
  private static final int LIMIT_MINUTES = 15;

  public final String commit;

  /** The newest feature level that it knows. */
  public final int level;

  FormerBuild(String commit, int level) {
    this.commit = commit;
    this.level = level;
  }

  /** The only release that can serve beside this build. */
  public static FormerBuild previous() {
    return Arrays.stream(values())
        .filter(build -> build.level == FeatureLevel.OLDEST_SERVED)
        .findFirst()
        .orElseThrow();
  }

  /**
   * What comes behind {@code java} and before the main class, for this program; nothing if the
   * history does not have it.
   *
   * @param directory for what the build prints
   */
  public Optional<List<String>> javaOptions(Path directory)
      throws IOException, InterruptedException {
    Path home = directory.resolve("former-home");
    Path log = directory.resolve("former-build.log");
    String script = Checkout.path("api-server/test/former/build").toString();
    ProcessBuilder builder = new ProcessBuilder("bash", script, commit);
    builder.redirectOutput(home.toFile()).redirectError(log.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    process.getOutputStream().close();
    if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
      process.descendants().forEach(ProcessHandle::destroy);
      throw new AssertionError("no build within " + LIMIT_MINUTES + " minutes");
    }
    if (process.exitValue() == NO_SUCH_COMMIT) {
      return Optional.empty();
    }
    if (process.exitValue() != 0) {
      throw new AssertionError("the build of " + commit + " failed:\n" + Files.readString(log));
    }
    Path lib = Path.of(Files.readString(home).strip(), "api-server/target/raftwood/lib");
    return Optional.of(PackagedProgram.javaOptions(lib));
  }
}
