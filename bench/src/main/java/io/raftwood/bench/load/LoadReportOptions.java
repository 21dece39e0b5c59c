package io.raftwood.bench.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for additional measurements and reports. */
final class LoadReportOptions {
  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "also write a self-contained HTML page with charts")
  private Optional<Path> html;

  @Option(
      names = "--curve",
      description = {
        "measure in steps of increasing connections or rate, up to the given value;",
        "each step takes --duration"
      })
  private boolean curve;

  @Option(
      names = "--gc",
      description = "read garbage collection statistics from the servers' /metrics")
  private boolean gc;

  /** The loads up to {@code last}, which is the last one. */
  List<LoadPlan> steps(LoadPlan last) {
    return curve ? LoadCurve.steps(last) : List.of(last);
  }

  /** Adds the optional measurements to {@code run}. */
  LoadRun asked(LoadRun run) {
    return gc ? run.withGcPauses() : run;
  }

  void write(List<LoadReport> steps) throws IOException {
    if (html.isPresent()) {
      LoadPage.of(steps).write(html.get());
    }
  }
}
