package io.raftwood.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The completion script in zsh. */
class CompletionIT {
  @TempDir Path dir;

  @Test
  void completionLoadsInZsh() throws IOException, InterruptedException {
    Path zsh = Path.of("/usr/bin/zsh");
    assumeTrue(Files.isExecutable(zsh), "no zsh here");
    Path script = Files.writeString(dir.resolve("c"), CliRun.of("generate-completion").out());
    Process process =
        new ProcessBuilder(
                zsh.toString(), "-f", "-c", "source " + script + "; print ${_comps[raftwood]}")
            .redirectErrorStream(true)
            .start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).isZero();
    assertThat(said).isEqualTo("_bash_complete -F _complete_raftwood -o default\n");
  }
}
