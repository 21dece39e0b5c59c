package io.raftwood.cli.manual;

import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood man}: the manual pages and help screens of all commands. */
@Command(
    name = "man",
    mixinStandardHelpOptions = true,
    description = "Writes a manual page for each command.",
    hidden = true)
public final class ManCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "DIR",
      description = "Output directory; created if it does not exist.")
  private Path directory = Path.of("man");

  @Option(
      names = "--screens",
      description = "Prints all --help screens as one page of markdown instead.")
  private boolean screens;

  @Override
  public Integer call() throws IOException {
    if (screens) {
      PrintWriter out = spec.commandLine().getOut();
      out.print(new HelpScreens(spec.root().commandLine()).markdown());
      out.flush();
      return ExitCode.OK;
    }
    Files.createDirectories(directory);
    write(spec.root().commandLine());
    return ExitCode.OK;
  }

  private void write(CommandLine command) throws IOException {
    ManPage page = new ManPage(command);
    Files.writeString(directory.resolve(page.fileName()), page.roff());
    for (CommandLine child : ManPage.children(command)) {
      write(child);
    }
  }
}
