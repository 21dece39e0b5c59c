package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * The commands that the console shows below a screen, and a shell in {@code directory} for them.
 */
public record EquivalentCommands(Browser browser, Path directory) {
  private static final String FIGURES =
      "[...document.querySelectorAll('.commands')].flatMap(one => {"
          + " one.open = true; one.dispatchEvent(new Event('toggle'));"
          + " return [...one.querySelectorAll('figure')]; })";

  /** The captions of all commands. */
  public List<String> labels() {
    return browser
        .await(FIGURES + ".map(one => one.firstChild.textContent).join('\\n')")
        .lines()
        .toList();
  }

  /** The last command with this caption, as soon as there is one. */
  public String line(String label) {
    return browser.await(
        FIGURES
            + ".findLast(one => one.firstChild.textContent === %s).querySelector('code').textContent"
                .formatted(JSON.toJSONString(label)));
  }

  /** What the command with this caption prints. */
  public String run(String label) throws IOException, InterruptedException {
    Process shell = start(label);
    String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as("the exit code of %s", label).isZero();
    return printed;
  }

  /** Gives the command to a shell as input, which keeps its bytes in any locale. */
  public Process start(String label) throws IOException {
    String line = line(label);
    ProcessBuilder builder = new ProcessBuilder("sh").directory(directory.toFile());
    builder.environment().put("no_proxy", "*");
    Process shell = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (var input = shell.getOutputStream()) {
      input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
    return shell;
  }
}
