package io.raftwood.cli.transfer;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.backup.BackupRefusals;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestFlags;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.command.Plural;
import io.raftwood.cli.command.RateOption;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.ProgressLine;
import io.raftwood.cli.transfer.cluster.ImportCounts;
import io.raftwood.cli.transfer.cluster.ImportRule;
import io.raftwood.cli.transfer.cluster.ImportSink;
import io.raftwood.cli.transfer.cluster.LibraryImport;
import io.raftwood.cli.transfer.file.PartImport;
import io.raftwood.cli.transfer.file.PartOptions;
import io.raftwood.cli.transfer.follow.FollowOptions;
import io.raftwood.cli.transfer.follow.RedisFollow;
import io.raftwood.cli.transfer.hustdb.HustdbOptions;
import io.raftwood.cli.transfer.hustdb.MoveDisplay;
import io.raftwood.cli.transfer.redis.KeyComparison;
import io.raftwood.cli.transfer.redis.KeyDestination;
import io.raftwood.cli.transfer.redis.KeyWrites;
import io.raftwood.cli.transfer.redis.RdbFile;
import io.raftwood.cli.transfer.redis.RdbImport;
import io.raftwood.cli.transfer.redis.RedisImport;
import io.raftwood.cli.transfer.redis.RedisPosition;
import io.raftwood.cli.transfer.redis.RedisSource;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.cli.transfer.source.ImportInput;
import io.raftwood.cli.transfer.source.RedisAddress;
import io.raftwood.cli.transfer.source.SourceOptions;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.cli.transfer.state.TransferState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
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
      "Imports into a running cluster: a backup, the JSON lines that 'raftwood export' writes or an"
          + " RDB file of Redis (FILE, also gzipped; - is"
          + " standard input), or the data of a running hustdb or Redis. Needs the admin role.",
      "Of a backup or an export it takes everything, or what --database, --from-database, --match,"
          + " --table and --tree select. From Redis or Valkey it copies the keys of all"
          + " built-in types. A database keeps its number.",
      "A key that exists is kept, or with --overwrite replaced whole. Revisions and tree node ids are new.",
      "What is left out or missed is named, and the exit code is then 1."
    },
    footer = {
      "",
      "  raftwood import all.jsonl",
      "  raftwood import monday.backup --database 3 --dry-run",
      "  raftwood import monday.backup --database 0 --to-database 3",
      "  raftwood import dump.rdb",
      "  raftwood import --from-hustdb 10.0.9.1:8082 --ttl session:=30d",
      "  raftwood import redis://user@10.0.9.1:6379/0 --from-password-file secret",
      "  raftwood import redis://10.0.9.1 --all-databases --follow",
      "",
      "From hustdb, each run writes what differs; stop its writers before the --final one. Stop"
          + " writes to Redis first, unless you --follow it. An interrupted import leaves FILE.imported, or the --state"
          + " file: run it again to resume."
    })
public final class ImportCommand implements Callable<Integer> {
  private static final String NOT_IMPORTED = "not imported";

  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private RequestFlags options;

  @Option(names = "--overwrite", description = "Replace existing keys, each as a whole.")
  private boolean overwrite;

  @Option(
      names = "--verify",
      description =
          "Import nothing: compare the keys of Redis or an RDB file with the cluster's, and list those that differ.")
  private boolean verify;

  @Mixin private HustdbOptions hustdb;
  @Mixin private SourceOptions from;
  @Mixin private PartOptions part;
  @Mixin private FollowOptions follow;

  @Option(
      names = "--state",
      paramLabel = "FILE",
      description =
          "File that records the progress, for resuming (default: FILE.imported;"
              + " redis-import.state for Redis and RDB; the directory hustdb-import.state).")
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
    if (file.isPresent() == hustdb.isGiven()) {
      throw CommandFailedException.usage("give either FILE or --from-hustdb, or redis://HOST");
    }
    Optional<RedisAddress> redis = file.filter(RedisAddress::isMeant).map(RedisAddress::of);
    // Only its content tells whether a file is RDB.
    requireFit(redis, file.isPresent() && redis.isEmpty());
    CommandSession session =
        new CommandSession(options, streams, spec.commandLine().getErr(), new BackupRefusals());
    boolean terminal = streams.errTerminal().getAsBoolean();
    TransferProgress pace =
        new TransferProgress(spec.commandLine().getErr(), terminal, rate.mibPerSecond());
    try {
      if (redis.isPresent()) {
        fromRedis(redis.get(), session, pace);
      } else if (file.isPresent()) {
        fromFile(session, pace);
      } else {
        try (MoveDisplay display =
            new MoveDisplay(spec.commandLine(), streams, rate.mibPerSecond())) {
          hustdb.run(
              session,
              from.databaseForHustdb(),
              from.identity(),
              Duration.ofSeconds(options.timeoutSeconds()),
              state,
              display);
        }
      }
    } catch (UnreadableTextException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage());
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, ImportInput.name(file.orElseThrow()) + ": " + IoErrors.reason(e));
    } catch (UncheckedIOException e) {
      throw new CommandFailedException(ExitCode.FAILED, IoErrors.describe(e));
    } finally {
      pace.end();
    }
    return ExitCode.OK;
  }

  private void requireFit(Optional<RedisAddress> redis, boolean rdb) {
    boolean fromFile = file.isPresent() && redis.isEmpty();
    from.requireFit(redis, fromFile);
    hustdb.requireFit(overwrite);
    part.requireFit(fromFile, overwrite);
    follow.requireFit(redis.isPresent() && !verify && !overwrite);
    if (verify && (overwrite || redis.isEmpty() && !rdb)) {
      throw CommandFailedException.usage(
          "--verify is for redis:// or an RDB file, without --overwrite");
    }
  }

  private void fromRedis(RedisAddress address, CommandSession session, TransferProgress pace) {
    if (follow.enabled) {
      ProgressLine lag =
          new ProgressLine(spec.commandLine().getErr(), streams.errTerminal().getAsBoolean(), true);
      RedisFollow.Display display = new RedisFollow.Display(spec.commandLine().getOut(), pace, lag);
      new RedisFollow(session, address, from, follow, display, options.timeoutSeconds())
          .run(Path.of(stateOfRedis() + ".follow"));
      return;
    }
    try (RedisSource redis = new RedisSource(address)) {
      importKeys(
          session,
          pace,
          from.databases(address),
          destination -> {
            redis.connect(from, options.timeoutSeconds());
            RedisImport keys = new RedisImport(redis, session, destination, pace, from);
            return withLibraries(session, from.databases(address), keys::libraries, keys::run);
          });
    }
  }

  /** A comparison must not disturb the checkpoint of an import. */
  private Path stateOfRedis() {
    return Path.of(
        state.map(Path::toString).orElse("redis-import.state") + (verify ? ".verify" : ""));
  }

  private Path spoolDirectory() {
    return stateOfRedis().toAbsolutePath().getParent();
  }

  /** Runs {@code copy}, which returns what is missing, and reports the outcome. */
  private void importKeys(
      CommandSession session,
      TransferProgress pace,
      DatabaseChoice choice,
      Function<KeyDestination, List<String>> copy) {
    Gaps gaps = new Gaps();
    try (LeftOutKeys leftOut = new LeftOutKeys(stateOfRedis())) {
      RedisPosition position =
          new RedisPosition(session, new TransferState(stateOfRedis()), leftOut, choice);
      if (verify) {
        try (KeyComparison comparison =
            new KeyComparison(session, position, leftOut, spoolDirectory())) {
          gaps.addAll(copy.apply(comparison));
          say(comparison.counts(), pace);
        }
      } else {
        gaps.addAll(copy.apply(new KeyWrites(session, position, overwrite)));
        say(position.counts(), pace);
      }
    }
    gaps.requireNone(verify ? "different, or not compared" : NOT_IMPORTED);
  }

  /** Imports or compares the libraries that {@code read} gives, and then the {@code keys}. */
  private List<String> withLibraries(
      CommandSession session,
      DatabaseChoice choice,
      Function<Consumer<String>, List<Bytes>> read,
      Supplier<List<String>> keys) {
    LibraryImport libraries = new LibraryImport(session);
    Gaps gaps = new Gaps();
    boolean wanted = !from.selects(choice);
    List<Bytes> texts = read.apply(wanted ? gaps::add : unwanted -> {});
    if (!texts.isEmpty() && !wanted) {
      session.warn("raftwood: " + LibraryImport.SELECTED);
    } else if (verify) {
      gaps.addAll(libraries.differing(texts));
    } else if (!texts.isEmpty()) {
      ImportCounts counts = libraries.put(texts, overwrite, gaps);
      spec.commandLine()
          .getOut()
          .println(
              "libraries: "
                  + counts.written()
                  + " written, "
                  + counts.kept()
                  + " kept as they were");
    }
    gaps.addAll(keys.get());
    return gaps.list();
  }

  private void fromFile(CommandSession session, TransferProgress pace) throws IOException {
    try (ImportInput input = new ImportInput(file.orElseThrow(), streams.in())) {
      if (input.isRdb()) {
        part.requireFit(/* backupOrExport= */ false, overwrite);
        fromRdb(input, session, pace);
      } else {
        requireFit(Optional.empty(), false);
        fromBackupOrExport(input, session, pace);
      }
    }
  }

  private void fromRdb(ImportInput input, CommandSession session, TransferProgress pace)
      throws IOException {
    try (RdbFile rdb = new RdbFile(input, spoolDirectory())) {
      rdb.check(pace);
      pace.end();
      importKeys(
          session,
          pace,
          from.databasesOfFile(),
          destination ->
              withLibraries(
                  session,
                  from.databasesOfFile(),
                  rdb::libraries,
                  new RdbImport(rdb, destination, pace, from.pattern(), millis -> millis)::run));
    }
  }

  private void fromBackupOrExport(ImportInput input, CommandSession session, TransferProgress pace)
      throws IOException {
    PartImport selected =
        new PartImport(
            session,
            input,
            part.selection(from),
            ImportRule.of(overwrite),
            state,
            () ->
                new TransferProgress(
                    spec.commandLine().getErr(), streams.errTerminal().getAsBoolean(), 0));
    if (part.isDryRun()) {
      selected.dryRun(spec.commandLine().getOut());
    } else {
      selected.run(pace, sink -> report(sink, pace));
    }
  }

  private void say(String counts, TransferProgress pace) {
    pace.end();
    spec.commandLine()
        .getOut()
        .printf(
            Locale.ROOT,
            "%s: %s, %.1f s%n",
            verify ? "compared" : "imported",
            counts,
            pace.seconds());
    spec.commandLine().getOut().flush();
  }

  private void report(ImportSink sink, TransferProgress pace) {
    ImportCounts counts = sink.counts();
    say(counts.summary(), pace);
    if (counts.replaced() > 0) {
      spec.commandLine().getOut().println("replaced: " + counts.replaced() + " that existed");
      spec.commandLine().getOut().flush();
    }
    if (counts.refused() > 0 && sink.gaps().list().isEmpty()) {
      // The names may be unknown: the checkpoints of earlier releases have only the number.
      sink.gaps().add(Plural.of(counts.refused(), "record") + " that the cluster has rejected");
    }
    sink.gaps().requireNone(NOT_IMPORTED);
  }
}
