package io.raftwood.bench.scale;

import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bench.load.ProgressLine;
import io.raftwood.bench.process.FailureMessage;
import io.raftwood.bench.servers.ReportOptions;
import io.raftwood.bench.servers.ScratchDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code raftwood bench scale}: what puts and gets cost while one thing grows. Exit code 0 when all
 * was measured, 1 when something failed, 2 for wrong options.
 */
@Command(
    name = "scale",
    mixinStandardHelpOptions = true,
    description = {
      "Measure puts and gets while one dimension grows: records, value-bytes, connections,"
          + " groups, busy-groups (64 connections for each), nodes.",
      "Starts fresh clusters on loopback and removes them afterwards. The other dimensions keep"
          + " their defaults: three nodes, one group, 20,000 records of 100 bytes, 64 connections"
          + " over all nodes."
    },
    footer = {
      "",
      "  raftwood bench scale records",
      "  raftwood bench scale records=10000,10000000 groups=1,8,32 -o json"
    },
    sortOptions = false)
public final class ScaleCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..*",
      paramLabel = "DIMENSION[=N,...]",
      description = "the dimensions to vary, and their values (default: all, from small to large)")
  private List<String> names = List.of();

  @Option(
      names = "--warmup",
      defaultValue = "30s",
      converter = DurationConverter.class,
      description = "warm-up on each new cluster (30s)")
  private Duration warmUp;

  @Option(
      names = "--duration",
      defaultValue = "5s",
      converter = DurationConverter.class,
      description = "duration of each measurement (5s)")
  private Duration duration;

  @Mixin private ReportOptions report;

  @Override
  public Integer call() throws InterruptedException {
    Map<Dimension, List<Integer>> wanted = wanted();
    PrintWriter err = spec.commandLine().getErr();
    Consumer<String> progress = ProgressLine.on(err);
    try (ScratchDirectory directory = report.scratch()) {
      List<ScalePoint> points = measure(wanted, directory.path(), progress);
      if (report.html().isPresent()) {
        ScalePage.of(points).write(report.html().get());
      }
      return 0;
    } catch (IOException e) {
      progress.accept("");
      err.println("bench scale: " + FailureMessage.of(e));
      err.flush();
      return 1;
    }
  }

  private List<ScalePoint> measure(
      Map<Dimension, List<Integer>> wanted, Path directory, Consumer<String> progress)
      throws IOException, InterruptedException {
    List<ScalePoint> points = new ArrayList<>();
    if (!report.json()) {
      say(ScalePoint.head());
    }
    try (ScaleRun run = new ScaleRun(directory, warmUp, duration, progress)) {
      for (Map.Entry<Dimension, List<Integer>> one : wanted.entrySet()) {
        run.run(
            one.getKey(),
            one.getValue(),
            point -> {
              points.add(point);
              progress.accept("");
              say(report.json() ? point.json().toString() : point.row());
            });
      }
    }
    return points;
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }

  /** In the order that leaves the least behind for the next one. */
  private Map<Dimension, List<Integer>> wanted() {
    Map<Dimension, List<Integer>> wanted = new EnumMap<>(Dimension.class);
    for (String name : names) {
      int end = name.indexOf('=');
      Dimension dimension = dimension(end < 0 ? name : name.substring(0, end));
      wanted.put(dimension, end < 0 ? dimension.usual() : numbers(name.substring(end + 1)));
    }
    if (names.isEmpty()) {
      Stream.of(Dimension.values()).forEach(all -> wanted.put(all, all.usual()));
    }
    return wanted;
  }

  private List<Integer> numbers(String text) {
    if (!text.matches("[1-9][0-9]{0,7}(,[1-9][0-9]{0,7})*")) {
      throw new ParameterException(
          spec.commandLine(), "'" + text + "' is not a list of numbers such as 1,8,64");
    }
    return Stream.of(text.split(",")).map(Integer::valueOf).sorted().toList();
  }

  private Dimension dimension(String name) {
    return Stream.of(Dimension.values())
        .filter(dimension -> dimension.token().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new ParameterException(
                spec.commandLine(),
                "'"
                    + name
                    + "' is not one of "
                    + Stream.of(Dimension.values())
                        .map(Dimension::token)
                        .collect(Collectors.joining(", "))));
  }
}
