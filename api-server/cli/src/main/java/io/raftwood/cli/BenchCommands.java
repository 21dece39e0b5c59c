package io.raftwood.cli;

import io.raftwood.bench.compare.ColdCommand;
import io.raftwood.bench.compare.CompareCommand;
import io.raftwood.bench.compare.FootprintCommand;
import io.raftwood.bench.compare.SettleCommand;
import io.raftwood.bench.load.LoadCommand;
import io.raftwood.bench.scale.ScaleCommand;
import io.raftwood.bench.servers.TlsServers;
import io.raftwood.bench.sweep.SweepCommand;
import io.raftwood.bench.torture.TortureCommand;
import io.raftwood.bench.watch.WatchCommand;
import io.raftwood.cli.client.Encryption;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.NodeLaunch;
import java.util.List;
import picocli.CommandLine;

/**
 * The commands of the module {@code bench}. A node runs without that jar, so {@link RaftwoodMain},
 * which picocli reads by reflection, must not name its classes.
 */
record BenchCommands(CliContext context) {
  CommandLine bench() {
    TlsServers tls =
        new TlsServers(arguments -> process(List.of(), arguments), Encryption::contextOf);
    return new CommandLine(new LoadCommand(Encryption::contextOf))
        .addSubcommand(new CompareCommand(tls))
        .addSubcommand(new ColdCommand())
        .addSubcommand(new FootprintCommand())
        .addSubcommand(new SettleCommand())
        .addSubcommand(new ScaleCommand())
        .addSubcommand(new SweepCommand())
        .addSubcommand(new WatchCommand());
  }

  CommandLine torture() {
    return new CommandLine(new TortureCommand(this::process));
  }

  private List<String> process(List<String> jvmFlags, List<String> arguments) {
    return NodeLaunch.inOwnSession(context.launch().get().with(jvmFlags).command(arguments));
  }
}
