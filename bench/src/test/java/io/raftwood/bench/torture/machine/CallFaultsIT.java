package io.raftwood.bench.torture.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.machine.CallFaults.Call;
import io.raftwood.bench.torture.machine.CallFaults.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where there is a C compiler the syncs of a process are hindered, but not its writes. */
class CallFaultsIT {
  private static final Duration DELAY = Duration.ofMillis(300);

  @TempDir Path directory;
  private Path data;
  private Path control;
  private Preloads preloads;

  @BeforeEach
  void compile() throws IOException {
    preloads = Preloads.open(false, true, directory);
    Assumptions.assumeTrue(preloads.noCalls().isEmpty(), () -> preloads.noCalls().orElseThrow());
    data = Files.createDirectory(directory.resolve("data"));
    control = directory.resolve("control");
  }

  @Test
  void syncsBelowTheDirectoryFailAndWritesDoNot() throws Exception {
    Path file = data.resolve("file");
    CallFaults.set(control, Call.SYNC, Effect.FAIL);
    assertThat(writeAndSync(file)).isNotZero();
    assertThat(file).hasSize(1);
    assertThat(writeAndSync(directory.resolve("data-of-another"))).isZero();
    CallFaults.set(control, Call.SYNC, Effect.NONE);
    assertThat(writeAndSync(file)).isZero();
  }

  @Test
  void syncsBelowTheDirectoryTakeLonger() throws Exception {
    CallFaults.set(control, Call.SYNC, Effect.delay(DELAY));
    long start = System.nanoTime();
    assertThat(writeAndSync(data.resolve("file"))).isZero();
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(DELAY.toNanos());
  }

  /** Writes one byte and syncs it; the exit code. */
  private int writeAndSync(Path file) throws IOException, InterruptedException {
    ProcessBuilder dd =
        new ProcessBuilder("dd", "if=/dev/zero", "of=" + file, "bs=1", "count=1", "conv=fsync");
    dd.environment().putAll(preloads.environment(directory.resolve("clock"), data, control));
    dd.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    return dd.start().waitFor();
  }
}
