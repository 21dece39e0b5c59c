package io.raftwood.it.applications;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What a client program prints. Its two streams go to separate files: a stack trace is written in
 * pieces, and would tear the lines that a test counts.
 */
final class ProgramOutput {
  private static final int LINES_SHOWN = 40;

  private final Path stdout;
  private final Path stderr;

  /** Redirects the output of {@code program} to new files in {@code directory}. */
  ProgramOutput(ProcessBuilder program, Path directory) throws IOException {
    stdout = Files.createTempFile(directory, "program", ".out");
    stderr = Files.createTempFile(directory, "program", ".err");
    program.redirectOutput(Redirect.appendTo(stdout.toFile()));
    program.redirectError(Redirect.appendTo(stderr.toFile()));
  }

  /** The complete lines of standard output. */
  List<String> lines() {
    String text = read(stdout);
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  /** The end of both streams, without the lines that match the regex {@code progress}. */
  String tailWithout(String progress) {
    return tail(stdout, progress) + tail(stderr, progress);
  }

  private static String tail(Path file, String progress) {
    List<String> lines =
        read(file)
            .lines()
            .filter(line -> !line.matches(progress))
            .map(line -> line + "\n")
            .toList();
    return String.join("", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return read(stdout) + read(stderr);
  }
}
