package io.raftwood.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the manual's Java examples. */
public final class JavaPage {
  public static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private JavaPage() {}

  /** The client page's first block of code in {@code language}. */
  static String block(String language) throws IOException {
    return block("docs/api/java.md", language);
  }

  /** The same of the page at {@code path}. */
  public static String block(String path, String language) throws IOException {
    String page = Files.readString(Checkout.path(path));
    int start = page.indexOf('\n', page.indexOf("```" + language)) + 1;
    return page.substring(start, page.indexOf("```", start));
  }

  /** Runs {@code command} in {@code directory}, and returns its output if it succeeds. */
  public static String run(Path directory, Map<String, String> environment, List<String> command)
      throws Exception {
    Path out = Files.createTempFile(directory, "run", ".out");
    Path err = Files.createTempFile(directory, "run", ".err");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder
        .redirectOutput(out.toFile())
        .redirectError(err.toFile())
        .environment()
        .putAll(environment);
    Process process = builder.start();
    try {
      boolean succeeded = process.waitFor(5, TimeUnit.MINUTES) && process.exitValue() == 0;
      assertThat(succeeded)
          .as("%s%n%s%s", command, Files.readString(out), Files.readString(err))
          .isTrue();
      return Files.readString(out);
    } finally {
      process.destroyForcibly();
    }
  }
}
