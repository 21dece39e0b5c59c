package io.raftwood.cli.transfer;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.backup.BackupRefusals;
import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestFlags;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.RateOption;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.transfer.hustdb.MoveDisplay;
import io.raftwood.cli.transfer.hustdb.WayBackOptions;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.redis.rdb.RdbVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood export}. */
@Command(
    name = "export",
    mixinStandardHelpOptions = true,
    description = {
      "Writes all records and trees of a running cluster to FILE (- is standard output) as JSON"
          + " lines, one for each record, tree and tree entry. Needs the admin role.",
      "Clusters with the same data produce the same lines whatever their layout. All groups are"
          + " read at one moment. Expired records that are not yet purged are included.",
      "With --format rdb it writes the Redis keys as a file that Redis 7.0 and later and Valkey load."
          + " What RDB cannot hold is named, and the exit code is then 1."
    },
    footer = {
      "",
      "  raftwood export all.jsonl --rate 20",
      "  raftwood export shop.jsonl --database 3",
      "  raftwood export --format rdb dump.rdb",
      "  raftwood export - | gzip >all.jsonl.gz",
      "  raftwood export --to-hustdb 10.0.9.1:8082 --dry-run",
      "",
      "FILE appears only when it is complete. An interrupted export starts over when it is run again."
    })
public final class ExportCommand implements Callable<Integer> {

  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private RequestFlags options;

  @Option(
      names = "--database",
      paramLabel = "N",
      description = "Only this database, 0 to 15: its keys, tables, trees and limit.")
  private Optional<Integer> database = Optional.empty();

  @Option(names = "--structure", description = "Include tree nodes.")
  private boolean structure;

  @Option(names = "--format", paramLabel = "FORMAT", description = "jsonl (default) or rdb.")
  private String format = "jsonl";

  @Option(
      names = "--rdb-dialect",
      paramLabel = "SERVER",
      description =
          "The format for expiring hash fields: redis (7.4 or later; the default if there are any)"
              + " or valkey (9 or later).")
  private Optional<String> dialect = Optional.empty();

  @Option(
      names = "--rdb-json",
      description = "Includes JSON documents. Only a server that has them can load such a file.")
  private boolean withJson;

  @Mixin private RateOption rate;

  @Mixin private WayBackOptions hustdb;

  @Parameters(arity = "0..1", paramLabel = "FILE")
  private String file;

  private ExportCommand(StandardStreams streams) {
    this.streams = streams;
  }

  public static CommandLine line(StandardStreams streams) {
    return new CommandLine(new ExportCommand(streams));
  }

  @Override
  public Integer call() {
    database.ifPresent(number -> DatabaseChoice.require("--database", number));
    Optional<RdbVersion> rdb = rdbVersion();
    if (hustdb.isGiven() ? file != null || structure || rdb.isPresent() : file == null) {
      throw CommandFailedException.usage("give either FILE, or --to-hustdb without a format");
    }
    CommandSession session =
        new CommandSession(options, streams, spec.commandLine().getErr(), new BackupRefusals());
    if (hustdb.isGiven()) {
      try (MoveDisplay display =
          new MoveDisplay(spec.commandLine(), streams, rate.mibPerSecond())) {
        hustdb.run(
            session, database.orElse(0), Duration.ofSeconds(options.timeoutSeconds()), display);
      }
    } else {
      toFile(session, rdb);
    }
    return ExitCode.OK;
  }

  private void toFile(CommandSession session, Optional<RdbVersion> rdb) {
    Optional<Path> path = Optional.of(file).filter(name -> !name.equals("-")).map(Path::of);
    boolean terminal = streams.errTerminal().getAsBoolean();
    TransferProgress pace =
        new TransferProgress(spec.commandLine().getErr(), terminal, rate.mibPerSecond());
    try {
      ClusterReader.run(
          session,
          rdb.isPresent()
              ? new RdbExport(session, pace, database, path, streams.out(), rdb.get(), withJson)
                  ::run
              : new LinesExport(
                      session, pace, database, path, streams.out(), new ItemLines(structure))
                  ::run);
    } catch (IOException e) {
      throw failure(e);

    } finally {
      pace.end();
    }
  }

  /** Empty for JSON lines. */
  private Optional<RdbVersion> rdbVersion() {
    boolean rdb = format.equals("rdb");
    if (!rdb && !format.equals("jsonl")) {
      throw CommandFailedException.usage("--format must be jsonl or rdb");
    }
    if (rdb ? structure : dialect.isPresent()) {
      throw CommandFailedException.usage(
          "--structure is for --format jsonl, and --rdb-dialect for --format rdb");
    }
    if (withJson && !rdb) {
      throw CommandFailedException.usage("--rdb-json is for --format rdb");
    }
    return rdb
        ? Optional.of(dialect.map(ExportCommand::versionOf).orElse(RdbVersion.COMMON))
        : Optional.empty();
  }

  private static RdbVersion versionOf(String dialect) {
    return switch (dialect) {
      case "redis" -> RdbVersion.REDIS;
      case "valkey" -> RdbVersion.VALKEY;
      default -> throw CommandFailedException.usage("--rdb-dialect must be redis or valkey");
    };
  }

  private CommandFailedException failure(IOException e) {
    return new CommandFailedException(
        ExitCode.FAILED, "cannot write " + file + ": " + IoErrors.reason(e));
  }
}
