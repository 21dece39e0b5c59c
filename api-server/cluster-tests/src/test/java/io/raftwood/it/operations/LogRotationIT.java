package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.process.ServerProcess;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.PackagedProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRotationIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir Path directory;

  @Test
  void sighupReopensTheFileOrKeepsTheOldOne() throws Exception {
    Path log = directory.resolve("log");
    ServerProcess node = start(log);
    try {
      awaitLine(log, "is a member");
      Path rotated = Files.move(log, directory.resolve("log.1"));
      Files.createDirectory(log);
      node.hangUp();
      awaitLine(rotated, "cannot reopen");
      Files.delete(log);
      node.hangUp();
      awaitLine(log, "reopened");
      assertThat(Files.readString(rotated) + Files.readString(log)).doesNotContain("stopping");
      node.terminate();
      awaitLine(log, "stopping");
    } finally {
      node.kill();
      node.awaitExit(LIMIT);
    }
  }

  private ServerProcess start(Path log) throws Exception {
    List<Integer> ports = FreePorts.take(2);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // The tests may run under nohup.
    List<String> command =
        new ArrayList<>(
            List.of("env", "--default-signal=HUP", java, PackagedProgram.QUICK_COMPILER));
    command.addAll(PackagedProgram.javaOptions());
    command.addAll(
        List.of(
            PackagedProgram.MAIN_CLASS,
            "server",
            "--set=cache.enabled=false",
            "--set=log.file=" + log,
            "--set=http.port=" + ports.get(0),
            "--set=raft.port=" + ports.get(1)));
    return ServerProcess.start(
        command, directory, directory.resolve("out"), Map.of(PackagedProgram.WARM_UP, "0s"));
  }

  private static void awaitLine(Path log, String text) {
    Await.until(text, LIMIT, () -> Files.exists(log) && Files.readString(log).contains(text));
  }
}
