package io.raftwood.bench.sweep;

import io.raftwood.bench.process.FailureMessage;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.ScratchDirectory;
import io.raftwood.bench.servers.ScratchOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code raftwood bench sweep}. Exit code 0 when this build has a figure for every line, 1 when
 * something failed, 2 for wrong options.
 */
@Command(
    name = "sweep",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the servers' CPU time for every family of operations, at a small and a large size.",
      "Starts fresh nodes on loopback, which take turns with the other servers. A ratio is this"
          + " build's cost over the other's, and a dash means that the other lacks the line."
    },
    footer = {
      "",
      "Examples:",
      "  raftwood bench sweep --peers kvrocks '^http dt' 'BIT@1000$'",
      "  raftwood bench sweep --other-build ../old/raftwood"
    },
    sortOptions = false)
public final class SweepCommand implements Callable<Integer> {
  private static final int SIZE_MIN = 100;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "LINE",
      description = "regular expression that is searched in NAME@SIZE (default: all lines)")
  private List<Pattern> patterns = new ArrayList<>();

  @Option(names = "--list", description = "only print NAME@SIZE of the lines")
  private boolean list;

  @Option(names = "--size", description = "measure each line at this size alone; at least 100")
  private Optional<Integer> size = Optional.empty();

  @Option(names = "--connections", description = "for every line (default: its own, at most 16)")
  private Optional<Integer> connections = Optional.empty();

  @Mixin private SideOptions servers;
  @Mixin private Turns turns;
  @Mixin private ScratchOptions output;

  @Override
  public Integer call() throws InterruptedException {
    List<Line> lines =
        Line.all().stream().map(this::chosen).filter(line -> !line.sizes().isEmpty()).toList();
    Optional<String> objection = objection(lines);
    if (objection.isPresent()) {
      throw new ParameterException(spec.commandLine(), objection.get());
    }
    if (list) {
      lines.forEach(line -> line.sizes().forEach(at -> print(line.name() + "@" + at)));
      return 0;
    }
    try (ScratchDirectory directory = output.scratch()) {
      return run(lines, directory.path()) ? 0 : 1;
    } catch (IOException e) {
      warn(FailureMessage.of(e));
      return 1;
    }
  }

  private Optional<String> objection(List<Line> lines) {
    if (size.orElse(SIZE_MIN) < SIZE_MIN || connections.orElse(1) < 1) {
      return Optional.of("--size: at least 100; --connections: at least 1");
    }
    return patterns.stream()
        .filter(pattern ->
            lines.stream()
                .noneMatch(line -> line.sizes().stream().anyMatch(at -> finds(pattern, line, at))))
        .findFirst()
        .map(pattern -> "no line matches '" + pattern + "': --list shows all")
        .or(servers::objection);
  }

  private Line chosen(Line line) {
    return line.with(
        size.map(List::of).orElse(line.sizes()).stream()
            .filter(
                at -> patterns.isEmpty() || patterns.stream().anyMatch(one -> finds(one, line, at)))
            .toList(),
        connections.orElse(line.connections()));
  }

  private static boolean finds(Pattern pattern, Line line, int at) {
    return pattern.matcher(line.name() + "@" + at).find();
  }

  private boolean run(List<Line> lines, Path directory) throws IOException, InterruptedException {
    List<Peer> started = new ArrayList<>();
    try {
      List<Side> sides = servers.start(directory, started);
      for (Side side : sides) {
        side.measureIdle();
      }
      return sweep(lines, sides);
    } finally {
      for (Peer peer : started) {
        peer.close();
      }
    }
  }

  private boolean sweep(List<Line> lines, List<Side> sides) throws IOException {
    SweepReport report =
        new SweepReport(sides.stream().map(Side::name).toList(), output.json(), this::print);
    boolean complete = true;
    for (Line line : lines) {
      for (int at : line.sizes()) {
        Map<Side, Double> costs =
            turns.measure(
                line,
                at,
                sides,
                (side, why) -> warn(line.name() + "@" + at + ", " + side.name() + ": " + why));
        complete &= costs.containsKey(sides.getFirst());
        List<Double> micros =
            sides.stream().map(side -> costs.getOrDefault(side, Double.NaN)).toList();
        report.add(
            new SweepReport.Row(line.name(), line.forms().getFirst().startsWith("/"), at, micros));
      }
    }
    report.end();
    return complete;
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text);
    out.flush();
  }

  private void warn(String text) {
    PrintWriter err = spec.commandLine().getErr();
    err.println("bench sweep: " + text);
    err.flush();
  }
}
