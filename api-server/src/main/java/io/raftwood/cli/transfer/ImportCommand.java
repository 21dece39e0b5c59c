package io.raftwood.cli.transfer;

import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.backup.BackupRefusals;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestFlags;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Plural;
import io.raftwood.cli.command.RateOption;
import io.raftwood.cli.command.StandardStreams;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood import}. */
@Command(
    name = "import",
    mixinStandardHelpOptions = true,
    description = {
      "Imports into a running cluster: the JSON lines that 'raftwood export' writes (FILE; - is"
          + " standard input), or the data of a running hustdb or Redis. Needs the admin role.",
      "A record is imported with its version, unless it exists with the same or a higher"
          + " version. An existing tree key keeps its value. Revisions and tree node ids are new.",
      "From Redis or Valkey it copies the keys of all built-in types, and skips existing"
          + " keys. Keys that cannot be imported are listed, and the exit code is then 1."
    },
    footer = {
      "",
      "  raftwood import all.jsonl",
      "  raftwood import --from-hustdb 10.0.9.1:8082 --state hustdb.state",
      "  raftwood import redis://user@10.0.9.1:6379/0 --from-password-file secret",
      "",
      "hustdb does not list expiry times, so its records are imported without one. Stop writes"
          + " to the source first. An interrupted import leaves FILE.imported, or the --state"
          + " file: run it again to resume."
    })
public final class ImportCommand implements Callable<Integer> {
  /** Fits the largest value with every byte written as a six-character JSON escape. */
  private static final int LINE_BYTES_MAX = 7 * (32 << 20);

  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private RequestFlags options;

  @Option(names = "--overwrite", description = "Replace existing records, whatever their version.")
  private boolean overwrite;

  @Option(
      names = "--from-hustdb",
      split = ",",
      paramLabel = "HOST:PORT",
      description = "HTTP addresses of a hustdb or Raftwood cluster, tried in order.")
  private List<String> source = List.of();

  @Mixin private SourceOptions from;

  @Option(
      names = "--state",
      paramLabel = "FILE",
      description =
          "File that records the progress, for resuming (default: FILE.imported,"
              + " hustdb-import.state, redis-import.state).")
  private Optional<Path> state = Optional.empty();

  @Mixin private RateOption rate;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "Or redis://[USER@]HOST[:PORT][/DATABASE]; rediss:// for TLS.")
  private Optional<String> file = Optional.empty();

  private ImportCommand(StandardStreams streams, Map<String, String> environment) {
    this.from = new SourceOptions(environment);
    this.streams = streams;
  }

  public static CommandLine line(StandardStreams streams, Map<String, String> environment) {
    return new CommandLine(new ImportCommand(streams, environment));
  }

  @Override
  public Integer call() {
    if (file.isPresent() == !source.isEmpty()) {
      throw CommandFailedException.usage("give either FILE or --from-hustdb, or redis://HOST");
    }
    Optional<RedisAddress> redis = file.filter(RedisAddress::isMeant).map(RedisAddress::of);
    from.requireFit(redis);
    CommandSession session =
        new CommandSession(options, streams, spec.commandLine().getErr(), new BackupRefusals());
    boolean terminal = streams.errTerminal().getAsBoolean();
    TransferProgress pace =
        new TransferProgress(spec.commandLine().getErr(), terminal, rate.mibPerSecond());
    ImportSink sink = new ImportSink(session, overwrite);
    try {
      if (redis.isPresent()) {
        fromRedis(redis.get(), session, pace);
        return ExitCode.OK;
      }
      if (file.isPresent()) {
        fromFile(session, sink, pace);
      } else {
        Path kept = state.orElse(Path.of("hustdb-import.state"));
        new HustdbImport(
                new HustdbSource(
                    session.to(source, from.identity(), new HustdbSource.SourceRefusals())),
                sink,
                pace,
                position(session, sink, Optional.of(kept)))
            .run();
      }
    } catch (UnreadableTextException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage());
    } finally {
      pace.end();
    }
    return report(sink, pace);
  }

  private ImportPosition position(CommandSession session, ImportSink sink, Optional<Path> kept) {
    Map<String, String> ofImport = new TreeMap<>();
    if (kept.isPresent()) {
      ofImport.put("into", ClusterSummary.ask(session).id());
      ofImport.put("overwrite", String.valueOf(overwrite));
      ofImport.put("from", String.join(",", source));
    }
    return new ImportPosition(session, sink, kept.map(TransferState::new), ofImport);
  }

  private void fromRedis(RedisAddress address, CommandSession session, TransferProgress pace) {
    Path kept = state.orElse(Path.of("redis-import.state"));
    try (RedisSource redis = new RedisSource(address);
        LeftOutKeys leftOut = new LeftOutKeys(kept)) {
      redis.connect(from, options.timeoutSeconds());
      RedisPosition position =
          new RedisPosition(session, new TransferState(kept), leftOut, from.databases(address));
      List<String> gaps = new RedisImport(redis, session, position, pace, overwrite, from).run();
      pace.end();
      say(position.counts(), pace);
      if (!gaps.isEmpty()) {
        throw new CommandFailedException(
            ExitCode.FAILED, "not imported:\n  " + String.join("\n  ", gaps));
      }
    }
  }

  private void fromFile(CommandSession session, ImportSink sink, TransferProgress pace) {
    if (file.get().equals("-")) {
      FileImport lines = new FileImport(sink, pace, position(session, sink, state));
      TextLines in = new TextLines(streams.in(), "standard input", LINE_BYTES_MAX);
      if (!lines.passesOver(in)) {
        throw new CommandFailedException(
            ExitCode.FAILED,
            "standard input cannot be read a second time; nothing was imported: delete "
                + state.orElseThrow()
                + " and run the command again");
      }
      lines.run(in);
      return;
    }
    Path path = Path.of(file.get());
    Path kept = state.orElse(path.resolveSibling(path.getFileName() + ".imported"));
    FileImport lines = new FileImport(sink, pace, position(session, sink, Optional.of(kept)));
    pace.expect(path.toFile().length());
    try (TextLines in = TextLines.of(path, LINE_BYTES_MAX)) {
      if (lines.passesOver(in)) {
        lines.run(in);
        return;
      }
    }
    try (TextLines in = TextLines.of(path, LINE_BYTES_MAX)) {
      lines.run(in);
    }
  }

  private void say(String counts, TransferProgress pace) {
    spec.commandLine()
        .getOut()
        .printf(Locale.ROOT, "imported: %s, %.1f s%n", counts, pace.seconds());
    spec.commandLine().getOut().flush();
  }

  private int report(ImportSink sink, TransferProgress pace) {
    say(sink.counts(), pace);
    if (sink.refused() > 0) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "rejected "
              + Plural.of(sink.refused(), "record")
              + ": a table of the same name is of another kind here, a list lacks the elements before,"
              + " or a stream lacks the group");
    }
    return ExitCode.OK;
  }
}
