package io.raftwood.cli;

import io.raftwood.level.FeatureLevel;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood version}. */
@Command(
    name = "version",
    mixinStandardHelpOptions = true,
    description = "Prints the versions of Raftwood and of the Java runtime.")
final class VersionCommand implements Runnable {
  @Spec private CommandSpec spec;

  @Option(
      names = "--feature-level",
      description = "Print only the highest feature level that this build supports.")
  private boolean level;

  @Override
  public void run() {
    spec.commandLine()
        .getOut()
        .println(
            level ? Integer.toString(FeatureLevel.NEWEST) : new ProgramVersion().getVersion()[0]);
  }
}
