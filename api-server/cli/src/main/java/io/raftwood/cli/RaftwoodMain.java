package io.raftwood.cli;

import com.alibaba.fastjson2.JSONException;
import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.admin.AdminCommand;
import io.raftwood.cli.admin.UserCommand;
import io.raftwood.cli.backup.BackupCommand;
import io.raftwood.cli.cluster.ClusterCli;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.LazySubcommands;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.dev.ClassDataCommand;
import io.raftwood.cli.dev.DevCommand;
import io.raftwood.cli.kv.KvCli;
import io.raftwood.cli.manual.CommandHints;
import io.raftwood.cli.manual.ManCommand;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.NodeLaunch;
import io.raftwood.cli.transfer.ExportCommand;
import io.raftwood.cli.transfer.ImportCommand;
import io.raftwood.cli.tree.TreeCli;
import io.raftwood.server.ServerMain;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.log.StartupLogging;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The program {@code raftwood}: finds the command, runs it, and turns failures into exit codes. */
@Command(
    name = "raftwood",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    versionProvider = ProgramVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    description =
        "A replicated store that speaks the Redis protocol, the hustdb-ha HTTP API and the DT API.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood dev                       a three-node cluster on this machine",
      "  raftwood server --config n1.yaml   one node in the foreground",
      "  raftwood config print --origin     every setting with its value and origin",
      "  raftwood admin status              leaders, replication lag and alarms",
      "  raftwood cluster new --help        certificates and configurations for a cluster",
      "  raftwood user add alice            add a user",
      "  raftwood kv put greeting hello     write a record; see raftwood kv --help",
      "  raftwood tree insert fruit apple 1 write to a tree; see raftwood tree --help",
      "  raftwood backup save now.backup    all records and trees as one file",
      "",
      "Exit codes: 0 ok, 1 failed, 2 usage, 3 unavailable; kv and tree have more.",
      "Variables: NO_COLOR, RAFTWOOD_HEAP (512m), RAFTWOOD_JAVA_OPTS, RAFTWOOD_ENDPOINTS,",
      "RAFTWOOD_CLASS_DATA, RAFTWOOD_USER, RAFTWOOD_PASSWORD."
    })
public final class RaftwoodMain implements Runnable {
  /** The top-level commands, in the order of the help. */
  private static final List<String> COMMANDS =
      List.of(
          "server",
          "dev",
          "config",
          "admin",
          "user",
          "cluster",
          "wipe",
          "class-data",
          "kv",
          "tree",
          "backup",
          "export",
          "import",
          "bench",
          "torture",
          "generate-completion",
          "man",
          "version");

  /** Commands that need all other commands to be registered. */
  private static final Set<String> WITH_ALL = Set.of("generate-completion", "man");

  /** Types that no option has: picocli would load their classes, and the module java.sql. */
  private static final String UNUSED_TYPES = "java.sql.*,java.time.[^D].*";

  private final CliContext context;
  @Spec private CommandSpec spec;

  public RaftwoodMain(CliContext context) {
    this.context = context;
  }

  /** Runs the command and ends the process with its exit code. */
  public static void main(String[] args) {
    boolean server = args.length > 0 && args[0].equals("server");
    if (!server) {
      // Keeps library logging out of the command's output.
      System.setProperty(StartupLogging.SILENT, "true");
    }
    // Scripts can store the texts of errors, so all replicas have to format numbers alike.
    Locale.setDefault(Locale.ROOT);
    System.setProperty("picocli.converters.excludes", UNUSED_TYPES);
    Map<String, String> environment = System.getenv();
    CliContext context =
        new CliContext(
            // A method reference would load the server's classes for every command.
            config -> ServerMain.run(config),
            () -> NodeLaunch.ofThisProgram(environment, RaftwoodMain.class),
            environment,
            StandardStreams.ofProcess());
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    System.exit(new RaftwoodMain(context).execute(out, err, args));
  }

  /**
   * Creates one of {@link #COMMANDS}.
   *
   * @param arguments those after the command's name
   */
  private Object command(String name, List<String> arguments) {
    return switch (name) {
      case "server" -> new ServerCommand(context);
      case "dev" -> new DevCommand(context);
      case "config" -> new ConfigCommand(context);
      case "cluster" -> ClusterCli.line();
      case "wipe" -> new WipeCommand(context);
      case "class-data" -> new ClassDataCommand(context);
      case "torture" -> new BenchCommands(context).torture();
      case "generate-completion" -> new CommandLine(new GenerateCompletion());
      case "man" -> new ManCommand();
      case "version" -> new VersionCommand();
      default -> clientCommand(name, arguments);
    };
  }

  /** Creates a command that is a client of a running cluster. */
  private Object clientCommand(String name, List<String> arguments) {
    StandardStreams streams = context.streams();
    return switch (name) {
      case "admin" -> AdminCommand.line(context);
      case "user" -> new UserCommand(streams);
      case "kv" -> kv(context).line(arguments);
      case "tree" -> TreeCli.with(streams).line(arguments);
      case "backup" -> BackupCommand.line(streams);
      case "export" -> ExportCommand.line(streams);
      case "import" -> ImportCommand.line(streams, context.environment());
      case "bench" -> new BenchCommands(context).bench();
      default -> throw new IllegalArgumentException(name);
    };
  }

  /** {@code kv} with its subcommands, including the shell. */
  static LazySubcommands kv(CliContext context) {
    return KvCli.with(context.streams()).with("shell", arguments -> new KvShellCommand(context));
  }

  /**
   * Adds only the commands that {@code args} can refer to. Building all of them costs picocli a
   * second of CPU in a cold JVM, which would delay every server start and {@code kv} call.
   */
  private void addCommands(CommandLine line, String... args) {
    List<String> arguments = List.of(args);
    if (!arguments.isEmpty() && COMMANDS.contains(args[0]) && !WITH_ALL.contains(args[0])) {
      line.addSubcommand(args[0], command(args[0], arguments.subList(1, arguments.size())));
      return;
    }
    for (String name : COMMANDS) {
      line.addSubcommand(name, command(name, List.of()));
    }
  }

  /**
   * Runs the command that {@code args} name.
   *
   * @return the exit code
   */
  public int execute(PrintWriter out, PrintWriter err, String... args) {
    CommandLine line = new CommandLine(this);
    addCommands(line, args);
    line.setOut(out).setErr(err);
    // A key or value may begin with @, which picocli would take for an argument file.
    line.setExpandAtFiles(false);
    line.setUsageHelpAutoWidth(true);
    try {
      line.setDefaultValueProvider(
          new EnvironmentDefaults(
              context.environment(), ClientFile.values(context.environment(), args)));
    } catch (CommandFailedException | UnreadableTextException e) {
      err.println("raftwood: " + e.getMessage());
      return CommandLine.ExitCode.USAGE;
    }
    line.setParameterExceptionHandler(RaftwoodMain::usageError);
    line.setExecutionExceptionHandler(RaftwoodMain::failure);
    return line.execute(args);
  }

  /** Runs only if no subcommand was given, which is a usage error. */
  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "a command is missing");
  }

  private static int usageError(ParameterException e, String[] args) {
    CommandLine line = e.getCommandLine();
    String command = line.getCommandSpec().qualifiedName();
    Optional<String> hint =
        e instanceof UnmatchedArgumentException unmatched
            ? CommandHints.of(unmatched)
            : Optional.empty();
    line.getErr().println(command + ": " + hint.orElse(e.getMessage()));
    if (hint.isEmpty()) {
      UnmatchedArgumentException.printSuggestions(e, line.getErr());
    }
    line.getErr().println("Try '" + command + " --help'.");
    return CommandLine.ExitCode.USAGE;
  }

  private static int failure(Exception e, CommandLine line, ParseResult result) {
    if (e instanceof ConfigException) {
      line.getErr().println("raftwood: configuration: " + e.getMessage());
      return ExitCode.FAILED;
    }
    if (e instanceof UnreadableTextException
        || e instanceof IOException
        || e instanceof UncheckedIOException) {
      line.getErr().println("raftwood: " + IoErrors.describe(e));
      return ExitCode.FAILED;
    }
    if (e instanceof CommandFailedException failed) {
      return failure(failed, line);
    }
    if (e instanceof JSONException) {
      line.getErr().println("raftwood: unexpected response from a node: " + e.getMessage());
      return ExitCode.FAILED;
    }
    line.getErr().println("raftwood: internal error: " + e);
    Arrays.stream(e.getStackTrace()).limit(20).forEach(f -> line.getErr().println("    at " + f));
    return ExitCode.FAILED;
  }

  private static int failure(CommandFailedException e, CommandLine line) {
    String command = line.getCommandSpec().qualifiedName();
    if (!e.getMessage().isEmpty()) {
      line.getErr().println("raftwood: " + e.getMessage());
    }
    if (e.exitCode() == CommandLine.ExitCode.USAGE) {
      line.getErr().println("Try '" + command + " --help'.");
    }
    return e.exitCode();
  }
}
