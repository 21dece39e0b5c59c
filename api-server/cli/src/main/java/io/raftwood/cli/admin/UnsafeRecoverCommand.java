package io.raftwood.cli.admin;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.ConfigOptions;
import io.raftwood.recovery.RecoveryPlan;
import io.raftwood.recovery.RecoveryRefusedException;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.log.Logging;
import io.raftwood.server.recovery.UnsafeRecovery;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood admin unsafe-recover}. */
@Command(
    name = "unsafe-recover",
    mixinStandardHelpOptions = true,
    description = {
      "Recovers the cluster from the surviving nodes after a group has lost its majority for"
          + " good, or after the nodes' addresses have changed.",
      "MAY LOSE acknowledged writes that only the lost nodes had. Run it on a survivor instead"
          + " of its server: it works on the data directory and serves no clients."
    },
    footerHeading = "%nProcedure:%n",
    footer = {
      "  1. Stop the servers of all survivors. Make sure that the lost nodes stay down.",
      "  2. On all survivors but one: raftwood admin unsafe-recover --assist --config FILE",
      "  3. On the last one:          raftwood admin unsafe-recover --config FILE",
      "     It shows whose log each group will keep, and asks you to type the lost nodes' names.",
      "  4. Start the survivors as usual; add new nodes with 'raftwood admin nodes add'.",
      "",
      "After a change of addresses, configure the new ones on all nodes first, also in"
          + " cluster.initial-nodes. With all disks, nothing is lost.",
      "",
      "Rejected while another node's server runs, or if every group has a majority. It can be"
          + " rerun",
      "after an interruption. The report is printed, and saved in the data directory.",
      "",
      "Exit codes: 0 done, 1 rejected or interrupted."
    })
final class UnsafeRecoverCommand implements Callable<Integer> {
  private final CliContext context;
  @Spec private CommandSpec spec;
  @Mixin private ConfigOptions options;

  @Option(
      names = "--assist",
      description = "Let the survivor that runs this command without --assist recover this node.")
  private boolean assist;

  @Option(
      names = "--confirm",
      paramLabel = "WORDS",
      description = "The confirmation, for scripts: 'lose NODE ...', or this node's name.")
  private Optional<String> confirmed = Optional.empty();

  UnsafeRecoverCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    ServerConfig config = options.load(context.environment()).config();
    Logging.silenceLibraries();
    try (UnsafeRecovery recovery = UnsafeRecovery.open(config, this::fault)) {
      recovery.note(
          "raftwood admin unsafe-recover on node '"
              + config.node().name()
              + "', "
              + Instant.now().truncatedTo(ChronoUnit.SECONDS));
      Path account = assist ? assist(config, recovery) : recover(recovery);
      say("the report is in " + account);
      return ExitCode.OK;
    } catch (RecoveryRefusedException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage());
    }
  }

  private Path recover(UnsafeRecovery recovery) {
    say("looking for the other nodes ...");
    RecoveryPlan plan = recovery.plan();
    for (String line : recovery.describe(plan)) {
      recovery.note(line);
      say(line);
    }
    if (!plan.lost().isEmpty()) {
      say(
          "Writes that only the abandoned nodes had are lost. These nodes must never start"
              + " again with");
      say("their present disks while clients can reach them: they would serve the old cluster.");
      say(
          "If one of their disks has survived, cancel this and run it with --assist there"
              + " first.");
    }
    confirm(plan.phrase());
    recovery.note("confirmed: " + plan.phrase());
    return recovery.run(plan, this::say);
  }

  private Path assist(ServerConfig config, UnsafeRecovery recovery) {
    say("Another survivor will decide what becomes of " + config.node().dataDir() + ".");
    confirm(config.node().name());
    say("waiting for the survivor that runs the recovery ...");
    return recovery.assist(this::say);
  }

  private void confirm(String text) {
    if (confirmed.isPresent()) {
      require(confirmed.get().equals(text), "--confirm: expected '" + text + "'");
      return;
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print("Type '" + text + "' to continue: ");
    out.flush();
    try {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(context.streams().in(), StandardCharsets.UTF_8));
      require(text.equals(in.readLine()), "not confirmed");
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.FAILED, "not confirmed: nothing was changed");
    }
  }

  private static void require(boolean right, String why) {
    if (!right) {
      throw new CommandFailedException(ExitCode.FAILED, why + ": nothing was changed");
    }
  }

  private void say(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }

  /** Halts the process: a replica's in-memory state cannot be trusted after a fault. */
  private void fault(String what) {
    spec.commandLine().getErr().println("raftwood: FAULT, the recovery ends: " + what);
    spec.commandLine().getErr().flush();
    Runtime.getRuntime().halt(ExitCode.FAILED);
  }
}
