package io.raftwood.bench.torture.machine;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.machine.CallFaults.Call;
import io.raftwood.bench.torture.machine.CallFaults.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where there is a C compiler the calls of a process are hindered. */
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

  @ParameterizedTest
  @CsvSource({
    "SYNC, sync data, mkdir data/new",
    "DISK, ls data, ls .",
    "DISK, mkdir data/new, mkdir new",
    "DISK, stat -f data, stat -f .",
    "LOG, dd if=/dev/zero count=1 status=none, sync data"
  })
  void callsOfOneKindHangUntilTheyAreHealed(Call call, String struck, String spared)
      throws Exception {
    CallFaults.set(control, call, Effect.HANG);
    Process hung = start(struck.replace(" data", " " + data).split(" "));
    try {
      assertThat(hung.waitFor(DELAY.toMillis(), TimeUnit.MILLISECONDS)).isFalse();
      assertThat(start(spared.split(" ")).waitFor()).isZero();
    } finally {
      CallFaults.set(control, call, Effect.NONE);
    }
    assertThat(hung.waitFor()).isZero();
  }

  @Test
  void aHostNameResolvesUnlessLookupsFail() throws Exception {
    String[] lookUp = {"getent", "ahosts", CallFaults.hostName("127.0.0.7")};
    assertThat(start(lookUp).getInputStream()).asString(US_ASCII).startsWith("127.0.0.7 ");
    CallFaults.set(control, Call.LOOKUP, Effect.FAIL);
    assertThat(start(lookUp).waitFor()).isNotZero();
  }

  /** Writes one byte and syncs it; the exit code. */
  private int writeAndSync(Path file) throws IOException, InterruptedException {
    return start("dd", "if=/dev/zero", "of=" + file, "bs=1", "count=1", "conv=fsync").waitFor();
  }

  private Process start(String... command) throws IOException {
    ProcessBuilder program = new ProcessBuilder(command).directory(directory.toFile());
    program.environment().putAll(preloads.environment(directory.resolve("clock"), data, control));
    return program.redirectErrorStream(true).start();
  }
}
