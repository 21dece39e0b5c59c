package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.PackagedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code class-data} with both compilers and a load, as an installation runs it. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("release")
class ClassDataIT {
  @TempDir Path home;

  @Test
  void nodesUseWhatWasMade() throws Exception {
    Path file = home.resolve("made.jsa");
    run(List.of(), "class-data", "--file", file.toString(), "--load", "9s");

    List<Integer> ports = FreePorts.take(2);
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
        ports.get(0).toString(),
        "--raft-port",
        ports.get(1).toString());
    try {
      String pid = Files.readString(Path.of(data, "n1.pid")).strip();
      assertThat(Files.readString(Path.of("/proc", pid, "maps"))).contains(file.toString());
    } finally {
      run(List.of(), "dev", "stop", "--data", data);
    }
  }

  private void run(List<String> flags, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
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
}
