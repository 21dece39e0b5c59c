package io.raftwood.bench.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.load.ServerProcesses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDirectoryTest {
  @TempDir Path parent;

  /** Has a server whose process id is only in the directory, as nodes have it, and is ended. */
  static final class Interrupted {
    private static final long HEAD_START_NANOS = 500_000_000;

    public static void main(String[] arguments) throws IOException {
      Path path = ScratchDirectory.in(Optional.of(Path.of(arguments[0]))).path();
      Path known = path.resolve("n1.pid");
      EndWithProgram.processes(() -> pids(known));
      Process server = new ProcessBuilder("sleep", "1000").start();
      Files.writeString(known, String.valueOf(server.pid()));
      System.out.println(server.pid());
      System.exit(0);
    }

    /** Late: whoever deletes the directory too early has done so by then. */
    private static List<Long> pids(Path known) {
      long end = System.nanoTime() + HEAD_START_NANOS;
      while (Files.exists(known) && System.nanoTime() - end < 0) {
        Thread.onSpinWait();
      }
      return ServerProcesses.of(known.getParent()).pids();
    }
  }

  @Test
  void nothingIsLeftOfAProgramThatIsEndedFromOutside() throws Exception {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Interrupted.class.getName(),
                parent.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    byte[] output = program.getInputStream().readAllBytes();
    long server = Long.parseLong(new String(output, StandardCharsets.UTF_8).strip());
    assertThat(program.waitFor()).isZero();
    assertThat(ProcessHandle.of(server).filter(ProcessHandle::isAlive)).isEmpty();
    assertThat(parent).isEmptyDirectory();
  }
}
