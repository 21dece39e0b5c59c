package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code class-data} with the newest Java of this machine that the launcher would take, which makes
 * it another way than the oldest does; that one makes what all the other tests run with.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("release")
class ClassDataIT {
  private static final Path INSTALLED = Path.of("/usr/lib/jvm");
  private static final int TRIED_JAVA = 25;

  @TempDir Path home;

  @Test
  void nodesUseWhatWasMade() throws Exception {
    Path java = newestJava();
    TestSettings.say("ClassDataIT", "with " + java);
    Path file = home.resolve("made.jsa");
    run(java, List.of(), "class-data", "--file", file.toString(), "--load", "9s");

    List<Integer> ports = FreePorts.take(2);
    String data = home.resolve("dev").toString();
    run(
        java,
        List.of("-XX:SharedArchiveFile=" + file),
        "dev",
        "--detach",
        "--nodes",
        "1",
        "--data",
        data,
        "--http-port",
        ports.get(0).toString(),
        "--raft-port",
        ports.get(1).toString());
    try {
      String pid = Files.readString(Path.of(data, "n1.pid")).strip();
      assertThat(Files.readString(Path.of("/proc", pid, "maps"))).contains(file.toString());
    } finally {
      run(java, List.of(), "dev", "stop", "--data", data);
    }
  }

  private void run(Path java, List<String> flags, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(java.resolve("bin/java").toString());
    command.add("-Dcom.google.protobuf.use_unsafe_pre22_gencode=true");
    command.addAll(flags);
    command.addAll(List.of("-cp", PackagedProgram.classPath(), PackagedProgram.MAIN_CLASS));
    command.addAll(List.of(arguments));
    Path out = Files.createTempFile(home, "run", ".out");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("RAFTWOOD_"));
    Process process = builder.redirectOutput(out.toFile()).start();
    process.getOutputStream().close();
    assertThat(process.waitFor()).as(() -> command + ": " + text(out)).isZero();
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  /** That of this JVM if none is newer. */
  private static Path newestJava() throws IOException {
    Path own = Path.of(System.getProperty("java.home"));
    if (!Files.isDirectory(INSTALLED)) {
      return own;
    }
    try (Stream<Path> found = Files.list(INSTALLED)) {
      return Stream.concat(Stream.of(own), found)
          .filter(home -> version(home) <= TRIED_JAVA)
          .max(Comparator.comparingInt(ClassDataIT::version))
          .orElse(own);
    }
  }

  /** The feature version of the Java in {@code home}, from its release file; 0 if there is none. */
  private static int version(Path home) {
    Path release = home.resolve("release");
    if (!Files.isExecutable(home.resolve("bin/java")) || !Files.isReadable(release)) {
      return 0;
    }
    Optional<String> line =
        text(release).lines().filter(one -> one.startsWith("JAVA_VERSION=")).findFirst();
    return line.map(one -> one.replaceAll("[^0-9.]", "").replaceAll("\\..*", ""))
        .filter(digits -> !digits.isEmpty())
        .map(Integer::parseInt)
        .orElse(0);
  }
}
