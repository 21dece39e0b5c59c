package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.servers.FreePorts;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.Await;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code class-data} with both compilers and a load, as an installation or a node runs it. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("release")
class ClassDataIT {
  private static final Duration LIMIT = Duration.ofMinutes(6);

  @TempDir Path home;

  @Test
  void nodesUseWhatWasMade() throws Exception {
    Path file = home.resolve("made.jsa");
    run(List.of(), "class-data", "--file", file.toString(), "--load", "9s");

    int port = FreePorts.consecutive(2);
    String data = home.resolve("dev").toString();
    run(
        List.of("-XX:SharedArchiveFile=" + file),
        "dev",
        "--detach",
        "--nodes",
        "1",
        "--data",
        data,
        "--http-port",
        Integer.toString(port),
        "--raft-port",
        Integer.toString(port + 1));
    try {
      String pid = Files.readString(Path.of(data, "n1.pid")).strip();
      assertThat(Files.readString(Path.of("/proc", pid, "maps"))).contains(file.toString());
    } finally {
      run(List.of(), "dev", "stop", "--data", data);
    }
  }

  @Test
  void aClusterMakesItsOwnUnlessItIsStoppedBefore() throws Exception {
    Files.copy(Checkout.path("raftwood"), home.resolve("raftwood"));
    Files.createSymbolicLink(
        home.resolve("lib"),
        Checkout.path(TestSettings.text("lib", "api-server/target/raftwood/lib")));
    int port = FreePorts.consecutive(4);
    String start =
        "--detach --nodes 2 --redis-port 0 --http-port " + port + " --raft-port " + (port + 2);
    try {
      dev(start);
      Await.until("the training has begun", LIMIT, () -> trainees().size() == 3, this::logs);
      assertThat(trainees())
          .allMatch(pid -> text(Path.of("/proc/" + pid + "/stat")).split(" ", -1)[18].equals("19"));
      dev("stop");
      assertThat(trainees()).isEmpty();
      assertThat(automatic()).isEmpty();

      dev(start);
      Await.until("the training has begun", LIMIT, () -> trainees().size() == 3, this::logs);
      trainees().stream()
          .filter(pid -> text(Path.of("/proc/" + pid + "/cmdline")).contains("--background"))
          .forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
      Await.until("its nodes end with a run that is killed", LIMIT, () -> trainees().isEmpty());
      dev("stop");

      dev(start);
      Await.until("it is made", LIMIT, () -> logs().contains("the class data is made"), this::logs);
      dev("stop");
      dev(start);

      assertThat(automatic()).singleElement().matches(Files::isRegularFile);
      String pid = text(home.resolve("data/n1.pid")).strip();
      assertThat(text(Path.of("/proc", pid, "maps"))).contains(automatic().getFirst().toString());
    } finally {
      dev("stop");
    }
  }

  private List<Path> automatic() throws IOException {
    try (Stream<Path> files = Files.list(home)) {
      return files.filter(file -> file.toString().contains("raftwood-auto-")).toList();
    }
  }

  /** The run and its nodes, whose last arguments name their files. */
  private List<Long> trainees() {
    Pattern last = Pattern.compile("\0--(config|file)\0" + Pattern.quote(home + "/raftwood-auto-"));
    return ProcessHandle.allProcesses()
        .map(ProcessHandle::pid)
        .filter(pid -> last.matcher(text(Path.of("/proc/" + pid + "/cmdline"))).find())
        .toList();
  }

  private String logs() {
    return text(home.resolve("data/n1.log")) + text(home.resolve("data/n2.log"));
  }

  private void dev(String arguments) throws Exception {
    run(List.of(("bash raftwood dev " + arguments).split(" ")));
  }

  private void run(List<String> flags, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Dcom.google.protobuf.use_unsafe_pre22_gencode=true");
    command.addAll(flags);
    command.addAll(List.of("-cp", PackagedProgram.classPath(), PackagedProgram.MAIN_CLASS));
    command.addAll(List.of(arguments));
    run(command);
  }

  private void run(List<String> command) throws Exception {
    Path out = Files.createTempFile(home, "run", ".out");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("RAFTWOOD_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put(PackagedProgram.WARM_UP, "0s");
    builder.directory(home.toFile());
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
}
