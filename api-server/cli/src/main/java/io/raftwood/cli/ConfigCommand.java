package io.raftwood.cli;

import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.ConfigOptions;
import io.raftwood.server.ServerMain;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.config.SettingsDocument;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code raftwood config print|validate|docs}. */
@Command(
    name = "config",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Shows and checks the configuration of a node without starting it.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood config print --origin --config n1.yaml",
      "  raftwood config validate --config n1.yaml && systemctl restart raftwood",
    })
final class ConfigCommand extends CommandGroup {
  private final CliContext context;

  ConfigCommand(CliContext context) {
    this.context = context;
  }

  @Command(
      name = "print",
      mixinStandardHelpOptions = true,
      description = "Prints the effective configuration as YAML.")
  void print(
      @Mixin ConfigOptions options,
      @Option(names = "--origin", description = "Show where each value comes from.")
          boolean origin) {
    LoadedConfig loaded = options.load(context.environment());
    PrintWriter out = spec.commandLine().getOut();
    out.print(loaded.toYaml(origin));
    out.flush();
  }

  @Command(
      name = "validate",
      mixinStandardHelpOptions = true,
      description =
          "Validates the configuration. Exit code 0 if it is valid, otherwise 1 with the"
              + " reason.")
  void validate(@Mixin ConfigOptions options) {
    ServerMain.requireCertificates(options.load(context.environment()));
    spec.commandLine().getOut().println("valid");
  }

  @Command(
      name = "docs",
      mixinStandardHelpOptions = true,
      description = "Prints docs/reference/configuration.md: every setting, its range and default.")
  void docs() {
    PrintWriter out = spec.commandLine().getOut();
    out.print(SettingsDocument.markdown());
    out.flush();
  }
}
