package io.raftwood.bench.load;

import io.raftwood.bench.process.FailureMessage;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code raftwood bench}: puts a load on servers, closed loop or open, and reports throughput,
 * latency and the servers' CPU time for each operation. Exit code 0 if any operation succeeded, 1
 * if none, 2 for wrong options.
 */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = "Measure throughput, latency and server CPU per operation.",
    subcommands = FloorCommand.class,
    sortOptions = false)
public final class LoadCommand implements Callable<Integer> {
  private final TlsOptions.Contexts contexts;
  @Spec private CommandSpec spec;

  @Option(
      names = "--endpoints",
      split = ",",
      paramLabel = "HOST:PORT",
      defaultValue = "127.0.0.1:8082,127.0.0.1:8083,127.0.0.1:8084",
      converter = EndpointConverter.class,
      description = "servers; connections are spread over them (default: ${DEFAULT-VALUE})")
  private List<InetSocketAddress> endpoints;

  @Option(names = "--connections", defaultValue = "64", description = "keep-alive connections (64)")
  private int connections;

  @Option(
      names = "--pipeline",
      defaultValue = "1",
      description = "maximum requests in flight on each connection (1)")
  private int pipeline;

  @Mixin private TlsOptions tls;

  @Mixin private WorkloadOptions workload;

  @Mixin private TimingOptions timing;

  @Mixin private ServerOptions servers;

  @Option(names = "--threads", defaultValue = "1", description = "load generator threads (1)")
  private int threads;

  @Option(
      names = {"-o", "--output"},
      defaultValue = "table",
      description = "table or json")
  private Format format;

  @Mixin private LoadReportOptions reports;

  /** For servers that speak no TLS. */
  public LoadCommand() {
    this((ca, certificate, key) -> {
      throw new IllegalArgumentException("https:// cannot be used here");
    });
  }

  /** For servers that speak TLS, {@code contexts} reads the certificates. */
  public LoadCommand(TlsOptions.Contexts contexts) {
    this.contexts = contexts;
  }

  /** How the report is printed. */
  enum Format {
    /** For people. */
    table,
    /** For programs: one object on one line. */
    json;

    /** The steps of a curve in this form. */
    String of(List<LoadReport> steps) {
      LoadReport last = steps.getLast();
      if (steps.size() == 1) {
        return of(last);
      }
      if (this == json) {
        return last.json().put("curve", steps.stream().map(LoadReport::json).toList()).toString();
      }
      return steps.stream()
          .map(LoadReport::toTable)
          .collect(Collectors.joining(System.lineSeparator().repeat(2)));
    }

    String of(LoadReport report) {
      return this == json ? report.toJson() : report.toTable();
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    Consumer<String> progress = ProgressLine.on(err);
    try {
      List<LoadReport> steps = new ArrayList<>();
      for (LoadPlan step : reports.steps(plan())) {
        steps.add(reports.asked(new LoadRun(step, servers.processes(), progress)).run());
      }
      progress.accept("");
      out.println(format.of(steps));
      out.flush();
      reports.write(steps);
      return steps.stream().allMatch(report -> report.succeeded() > 0) ? 0 : 1;
    } catch (IOException e) {
      progress.accept("");
      err.println("bench: " + FailureMessage.of(e));
      err.flush();
      return 1;
    }
  }

  private LoadPlan plan() {
    try {
      return new LoadPlan(
          tls.ready(endpoints, contexts),
          connections,
          pipeline,
          threads,
          workload.workload(),
          timing.timing());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }
}
