package io.raftwood.bench.watch;

import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bench.load.ProgressLine;
import io.raftwood.bench.process.FailureMessage;
import io.raftwood.bench.servers.Distance;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.RaftwoodPeer;
import io.raftwood.bench.servers.ScratchDirectory;
import io.raftwood.bench.servers.ScratchOptions;
import io.raftwood.bench.servers.Software;
import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.io.PrintWriter;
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
 * {@code raftwood bench watch}: what it costs that clients watch. Exit code 0 when all turns were
 * measured, 1 when one failed, 2 for wrong options.
 */
@Command(
    name = "watch",
    mixinStandardHelpOptions = true,
    description = {
      "Measure puts at a constant rate, without watchers and with many.",
      "Starts three fresh nodes on loopback and removes them afterwards; then the same with"
          + " etcd, if it is installed, through its JSON gateway."
    },
    footer = {
      "",
      "  raftwood bench watch                  100 clients see every put",
      "  raftwood bench watch --watchers 5000 --apart --rate 10000 --without-etcd"
    },
    sortOptions = false)
public final class WatchCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(names = "--watchers", defaultValue = "100", description = "number of watchers (100)")
  private int watchers;

  @Option(
      names = "--apart",
      description = "each watcher has its own prefix (default: all watch all keys)")
  private boolean apart;

  @Option(
      names = "--rate",
      defaultValue = "2000",
      description = "puts per second; 0 = closed loop (2000)")
  private long rate;

  @Option(
      names = "--connections",
      defaultValue = "64",
      description = "number of connections that put (64)")
  private int connections;

  @Option(names = "--keys", defaultValue = "20000", description = "number of distinct keys (20000)")
  private int keys;

  @Option(names = "--value-bytes", defaultValue = "100", description = "value size in bytes (100)")
  private int valueBytes;

  @Option(names = "--rounds", defaultValue = "3", description = "number of runs for each store (3)")
  private int rounds;

  @Option(
      names = "--warmup",
      defaultValue = "20s",
      converter = DurationConverter.class,
      description = "warm-up before each run (20s)")
  private Duration warmUp;

  @Option(
      names = "--duration",
      defaultValue = "10s",
      converter = DurationConverter.class,
      description = "duration of each run (10s)")
  private Duration duration;

  @Option(names = "--without-etcd", description = "measure only Raftwood")
  private boolean alone;

  @Mixin private ScratchOptions output;

  @Override
  public Integer call() throws InterruptedException {
    if (watchers < 1 || keys < 1 || rounds < 1) {
      throw new ParameterException(
          spec.commandLine(), "--watchers, --keys and --rounds must be at least 1");
    }
    PrintWriter err = spec.commandLine().getErr();
    Consumer<String> progress = ProgressLine.on(err);
    try (ScratchDirectory directory = output.scratch()) {
      measure(directory.path(), progress);
      return 0;
    } catch (IOException e) {
      progress.accept("");
      err.println("bench watch: " + FailureMessage.of(e));
      err.flush();
      return 1;
    }
  }

  private void measure(Path directory, Consumer<String> progress)
      throws IOException, InterruptedException {
    WatchRound.Settings settings =
        new WatchRound.Settings(apart, rate, connections, keys, valueBytes, warmUp, duration);
    List<Peer> peers = new ArrayList<>();
    try {
      progress.accept("starting the servers");
      peers.add(RaftwoodPeer.start(directory, 3, 1));
      Optional<Path> etcd = Software.etcd.installed();
      if (!alone && etcd.isPresent()) {
        peers.addAll(Software.etcd.start(etcd.get(), directory, Map.of(), Distance.NONE));
      }
      if (!output.json()) {
        say(progress, WatchStats.head());
      }
      for (int round = 0; round < rounds; round++) {
        for (Peer peer : peers) {
          if (peer.dialect() != Dialect.ETCD_GRPC) {
            turns(new WatchRound(peer, settings, progress), progress);
          }
        }
      }
      if (!alone && etcd.isEmpty()) {
        progress.accept("");
        spec.commandLine().getErr().println(Software.etcd.absence());
      }
    } finally {
      for (Peer peer : peers) {
        peer.close();
      }
    }
  }

  private void turns(WatchRound turn, Consumer<String> progress)
      throws IOException, InterruptedException {
    for (int count : new int[] {0, watchers}) {
      WatchStats figures = turn.run(count);
      say(progress, output.json() ? figures.json().toString() : figures.row());
    }
  }

  private void say(Consumer<String> progress, String line) {
    progress.accept("");
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }
}
