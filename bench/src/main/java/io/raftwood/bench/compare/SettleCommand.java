package io.raftwood.bench.compare;

import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.ProgressLine;
import io.raftwood.bench.process.FailureMessage;
import io.raftwood.bench.servers.ComparedWorkload;
import io.raftwood.bench.servers.Distance;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.RaftwoodPeer;
import io.raftwood.bench.servers.ScratchDirectory;
import io.raftwood.bench.servers.ScratchOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code raftwood bench settle}: how long new nodes take to reach their speed. Exit code 0 when it
 * was measured, 1 when something failed, 2 for wrong options.
 */
@Command(
    name = "settle",
    mixinStandardHelpOptions = true,
    description = {
      "Measure how long new nodes take until a request costs at most 1.5 times its final CPU time.",
      "Starts three fresh nodes on loopback and keeps their leader busy as soon as they are ready."
          + " The final cost is the median of the last quarter of the rounds."
    },
    sortOptions = false)
public final class SettleCommand implements Callable<Integer> {
  private static final Duration ROUND = Duration.ofSeconds(5);

  @Spec private CommandSpec spec;

  @Option(
      names = "--workload",
      defaultValue = "put",
      converter = CompareCommand.WorkloadConverter.class,
      description =
          "put (over HTTP; the default), or another write of 'compare', such as jobs-script")
  private ComparedWorkload workload;

  @Option(
      names = "--duration",
      defaultValue = "180s",
      converter = DurationConverter.class,
      description = "duration of the load, in rounds of 5s (180s)")
  private Duration duration;

  @Option(
      names = "--build",
      paramLabel = "LAUNCHER",
      description = "measure the 'raftwood' of another checkout or installation instead")
  private Optional<Path> build = Optional.empty();

  @Mixin private ScratchOptions output;

  @Override
  public Integer call() throws InterruptedException {
    if (duration.compareTo(ROUND) < 0) {
      throw new ParameterException(spec.commandLine(), "--duration: at least 5s");
    }
    if (!workload.mix().equals(ComparedWorkload.PUT.mix())) {
      throw new ParameterException(
          spec.commandLine(), "--workload: new nodes have nothing to read");
    }
    try (ScratchDirectory directory = output.scratch()) {
      SettleReport report = measure(directory.path());
      spec.commandLine().getOut().println(output.json() ? report.toJson() : report.toTable());
      spec.commandLine().getOut().flush();
      return 0;
    } catch (IOException e) {
      spec.commandLine().getErr().println("bench settle: " + FailureMessage.of(e));
      spec.commandLine().getErr().flush();
      return 1;
    }
  }

  private SettleReport measure(Path directory) throws IOException, InterruptedException {
    Consumer<String> progress = ProgressLine.on(spec.commandLine().getErr());
    CompareRun.Settings settings =
        new CompareRun.Settings(
            List.of(64),
            20_000,
            100,
            (int) duration.dividedBy(ROUND),
            Duration.ZERO,
            ROUND,
            0,
            true);
    progress.accept("starting raftwood");
    RaftwoodPeer.Setup setup = new RaftwoodPeer.Setup(directory, 3, Map.of(), Distance.NONE);
    long begin = System.nanoTime();
    try (Peer nodes =
        build.isPresent()
            ? RaftwoodPeer.startOtherBuild(build.get(), setup, workload.needsRedis())
            : RaftwoodPeer.startThisBuild(setup, workload.needsRedis())) {
      double startSeconds = (System.nanoTime() - begin) / 1e9;
      List<SettleReport.Round> rounds = new ArrayList<>();
      double end = 0;
      for (LoadReport load : new CompareRun(settings, progress).backToBack(workload, nodes)) {
        end += load.seconds();
        double cpu =
            load.cpuMicrosPerOperation()
                .orElseThrow(
                    () -> new IOException("a node has exited, or a round got no response"));
        rounds.add(new SettleReport.Round(end, load.perSecond(), cpu, load.failed()));
      }
      return new SettleReport(workload.token(), startSeconds, rounds);
    } finally {
      progress.accept("");
    }
  }
}
