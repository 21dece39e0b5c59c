package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramOutputTest {
  @TempDir Path directory;

  @Test
  void aStackTraceTearsNoLine() throws Exception {
    ProgramOutput output = run("printf Trace >&2; echo done 1; echo back >&2; echo failed 2");

    assertThat(output.lines()).containsExactly("done 1", "failed 2");
    assertThat(output.tailWithout("done \\d+")).isEqualTo("failed 2\nTraceback\n");
  }

  @Test
  void anUnfinishedLineDoesNotCount() throws Exception {
    assertThat(run("echo done 11; printf 'done 1'").lines()).containsExactly("done 11");
  }

  private ProgramOutput run(String script) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script);
    ProgramOutput output = new ProgramOutput(shell, directory);
    assertThat(shell.start().waitFor()).isZero();
    return output;
  }
}
