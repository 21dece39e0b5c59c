package io.raftwood.bench.torture.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which reads of a process are delayed. */
class SlowReadsIT {
  private static final String PYTHON = "/usr/bin/python3";
  private static final String READER =
      """
      import os, sys
      with open("/proc/self/comm", "w") as name:
          name.write(sys.argv[1])
      print(os.pread(os.open(sys.argv[2], os.O_RDONLY), 3, 2).decode())
      """;

  @TempDir Path directory;

  @Test
  void onlyForegroundReadsOfTablesAndBlobsAreDelayed() throws IOException {
    Assumptions.assumeTrue(
        Files.isExecutable(Path.of(PYTHON)) && Files.isExecutable(Path.of("/usr/bin/cc")),
        "needs python3 and gcc");
    SlowReads disk = SlowReads.compile(directory);
    assertThat(delayedReads(disk, "worker", "1.sst")).isZero();

    disk.delayBy(Duration.ofMillis(1));
    assertThat(delayedReads(disk, "worker", "1.sst")).isOne();
    assertThat(delayedReads(disk, "worker", "2.blob")).isOne();
    assertThat(delayedReads(disk, "worker", "3.log")).isZero();
    assertThat(delayedReads(disk, "rocksdb:low", "1.sst")).isZero();
  }

  private long delayedReads(SlowReads disk, String thread, String name) throws IOException {
    Path file = Files.writeString(directory.resolve(name), "abcdefg");
    List<String> command = new ArrayList<>(List.of("env"));
    disk.environment().forEach((variable, value) -> command.add(variable + "=" + value));
    command.addAll(List.of(PYTHON, "-", thread, file.toString()));
    long before = disk.delayedReads();
    assertThat(SystemCommand.run(command, READER)).isEqualTo("cde\n");
    return disk.delayedReads() - before;
  }
}
