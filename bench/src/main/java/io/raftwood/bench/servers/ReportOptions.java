package io.raftwood.bench.servers;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of commands that can also write their figures as a page. */
public final class ReportOptions extends ScratchOptions {
  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "also write a self-contained HTML page with charts")
  private Optional<Path> html;

  public Optional<Path> html() {
    return html;
  }
}
