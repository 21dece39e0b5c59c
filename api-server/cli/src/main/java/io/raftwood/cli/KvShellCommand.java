package io.raftwood.cli;

import io.raftwood.bytes.TextLines;
import io.raftwood.cli.client.ConnectionOptions;
import io.raftwood.cli.client.DatabaseOption;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.CliContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood kv shell}. */
@Command(
    name = "shell",
    mixinStandardHelpOptions = true,
    description = {
      "Runs kv commands line by line: put greeting hello, get greeting, help, exit.",
      "On a terminal it has history, line editing and completion (TAB). Otherwise it stops at the",
      "first line that fails."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood kv shell -e 10.0.0.1:8082,10.0.0.2:8082 --user ann",
      "  raftwood kv shell --keep-going <commands.txt",
      "",
      "Arguments are separated by spaces; quote them with '...' or \"...\". Single quotes are"
          + " literal.",
      "Elsewhere, escapes are those that tables print: \\n \\r \\t \\xNN, and \\' \\\" \\\\ for"
          + " themselves:",
      "  put 'C:\\my files' \"line\\n\\xff\"",
      "A line that begins with # is a comment. A value of - is rejected: the shell reads"
          + " standard input.",
      "Each value is printed with a trailing newline, which is not part of it.",
      "",
      "Exit codes: 0, or that of the first line that failed; with --keep-going of the last."
    })
final class KvShellCommand implements Callable<Integer> {
  private static final String NAME = "shell";

  /** The largest value, each of its bytes written as \\xNN. */
  private static final int LINE_BYTES_MAX = 5 * (32 << 20);

  private static final List<String> ENDINGS = List.of("exit", "quit");

  private final CliContext context;
  @Spec private CommandSpec spec;

  // Only declares the options: environment() passes them on as they were given.
  @SuppressWarnings("UnusedVariable")
  @Mixin
  private ConnectionOptions connection;

  @Mixin private DatabaseOption database;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORM",
      description = "table, json or raw, for all commands.")
  private Optional<String> output = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Timeout of each request, for all commands.")
  private Optional<Integer> timeout = Optional.empty();

  @Option(names = "--keep-going", description = "Continue after a line that fails.")
  private boolean keepGoing;

  @Option(
      names = "--no-history",
      description = "Do not save the history. Lines that begin with a space are never saved.")
  private boolean noHistory;

  KvShellCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException {
    boolean typed = context.streams().terminal().getAsBoolean() && System.console() != null;
    try (ShellLines lines = typed ? typed() : piped()) {
      return run(lines, typed);
    }
  }

  private ShellLines typed() throws IOException {
    return TerminalLines.open(
        RaftwoodMain.kv(context).line(List.of()).getCommandSpec(),
        noHistory ? Optional.empty() : Optional.of(historyFile()));
  }

  private Path historyFile() {
    Map<String, String> environment = context.environment();
    String state = environment.getOrDefault("XDG_STATE_HOME", "");
    Path base =
        state.isEmpty()
            ? Path.of(environment.getOrDefault("HOME", "."), ".local", "state")
            : Path.of(state);
    return base.resolve("raftwood").resolve("kv-history");
  }

  private ShellLines piped() {
    TextLines in = new TextLines(context.streams().in(), "standard input", LINE_BYTES_MAX);
    return new ShellLines() {
      @Override
      public Optional<String> next() {
        return in.next();
      }

      @Override
      public void close() {
        // Standard input belongs to the process and stays open.
      }
    };
  }

  private int run(ShellLines lines, boolean typed) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    int exitCode = ExitCode.OK;
    int number = 0;
    for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
      number++;
      int code = ExitCode.OK;
      try {
        List<String> arguments = ShellArguments.of(line.get());
        if (arguments.size() == 1 && ENDINGS.contains(arguments.get(0))) {
          break;
        }
        code = arguments.isEmpty() ? ExitCode.OK : execute(line.get(), arguments);
      } catch (IllegalArgumentException e) {
        err.println("raftwood kv: " + e.getMessage());
        code = CommandLine.ExitCode.USAGE;
      }
      if (code != ExitCode.OK && !typed) {
        err.println("raftwood kv shell: line " + number + " ended with " + code);
        err.flush();
        exitCode = code;
        if (!keepGoing) {
          return exitCode;
        }
      }
    }
    return exitCode;
  }

  private int execute(String line, List<String> arguments) {
    if (arguments.get(0).equals(NAME)) {
      throw new IllegalArgumentException("already in the shell");
    }
    List<String> args = new ArrayList<>(List.of("kv"));
    if (arguments.get(0).equals("help")) {
      args.addAll(arguments.subList(1, arguments.size()));
      args.add("--help");
    } else {
      args.addAll(ShellArguments.withEncoding(line));
    }
    CliContext ofLines =
        new CliContext(
            context.runner(),
            context.launch(),
            environment(),
            new StandardStreams(
                new TakenInput(),
                context.streams().out(),
                context.streams().terminal(),
                context.streams().errTerminal(),
                true));
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    int code = new RaftwoodMain(ofLines).execute(out, err, args.toArray(String[]::new));
    out.flush();
    err.flush();
    return code;
  }

  private Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>(context.environment());
    for (OptionSpec option : spec.mixins().get("connection").options()) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        environment.put(
            EnvironmentDefaults.variable("RAFTWOOD_", option),
            String.join(",", option.originalStringValues()));
      }
    }
    database.given().ifPresent(value -> environment.put(DatabaseOption.NAME, value.toString()));
    output.ifPresent(value -> environment.put("RAFTWOOD_OUTPUT", value));
    timeout.ifPresent(value -> environment.put("RAFTWOOD_TIMEOUT", value.toString()));
    return environment;
  }

  /** A stand-in for standard input that fails on read: the shell consumes the real one. */
  private static final class TakenInput extends InputStream {
    @Override
    public int read() throws IOException {
      throw new IOException("the shell reads its commands from standard input: use --file");
    }
  }
}
