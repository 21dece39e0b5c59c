package io.raftwood.cli.transfer;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.backup.BackupRefusals;
import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestFlags;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.RateOption;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.raft.Family;
import io.raftwood.redis.rdb.RdbVersion;
import io.raftwood.tree.structure.TreeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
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
    },
    footer = {
      "",
      "  raftwood export all.jsonl --rate 20",
      "  raftwood export --format rdb dump.rdb",
      "  raftwood export - | gzip >all.jsonl.gz",
      "",
      "FILE appears only when it is complete. An interrupted export leaves FILE.partial and"
          + " FILE.progress: run it again to resume, from a newer snapshot. An RDB export starts over."
    })
public final class ExportCommand implements Callable<Integer> {
  private static final int RECORDS = Family.KV.id();
  private static final int TREES = Family.TREE.id();
  private static final String MIXED =
      "raftwood: warning: resuming from a newer snapshot, so the lines are not all of one moment";

  private final StandardStreams streams;
  @Spec private CommandSpec spec;
  @Mixin private RequestFlags options;

  @Option(names = "--structure", description = "Include tree nodes and their properties.")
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

  @Parameters(paramLabel = "FILE")
  private String file;

  /** Whether this process has written lines, which would be inconsistent with new views. */
  private boolean written;

  private ExportCommand(StandardStreams streams) {
    this.streams = streams;
  }

  public static CommandLine line(StandardStreams streams) {
    return new CommandLine(new ExportCommand(streams));
  }

  @Override
  public Integer call() {
    Optional<RdbVersion> rdb = rdbVersion();
    Optional<Path> path = Optional.of(file).filter(name -> !name.equals("-")).map(Path::of);
    CommandSession session =
        new CommandSession(options, streams, spec.commandLine().getErr(), new BackupRefusals());
    boolean terminal = streams.errTerminal().getAsBoolean();
    TransferProgress pace =
        new TransferProgress(spec.commandLine().getErr(), terminal, rate.mibPerSecond());
    try {
      ClusterReader.run(
          session,
          rdb.isPresent()
              ? new RdbExport(session, pace, path, streams.out(), rdb.get(), withJson)::run
              : source -> export(session, source, pace));
      return ExitCode.OK;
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

  private void export(CommandSession session, ClusterReader source, TransferProgress pace)
      throws IOException {
    if (written && file.equals("-")) {
      throw ExportFile.cannotStartOver();
    }
    try (ExportFile out =
        file.equals("-")
            ? ExportFile.to(streams.out())
            : ExportFile.to(Path.of(file), source.cluster(), !written)) {
      new Run(session, source, pace, out).all();
      out.done();
      pace.end();
      session.warn(
          String.format(Locale.ROOT, "raftwood: %d lines, %.1f s", out.lines(), pace.seconds()));
    }
  }

  private CommandFailedException failure(IOException e) {
    return new CommandFailedException(
        ExitCode.FAILED, "cannot write " + file + ": " + IoErrors.reason(e));
  }

  /** One export. */
  private final class Run {
    private final CommandSession session;
    private final ClusterReader source;
    private final ClusterSummary cluster;
    private final TransferProgress pace;
    private final ExportFile out;
    private final ItemLines lines = new ItemLines(structure);

    Run(CommandSession session, ClusterReader source, TransferProgress pace, ExportFile out) {
      this.session = session;
      this.source = source;
      this.cluster = source.cluster();
      this.pace = pace;
      this.out = out;
    }

    void all() throws IOException {
      Optional<ExportFile.ResumePoint> begun = out.begun();
      begun
          .flatMap(ExportFile.ResumePoint::tree)
          .ifPresent(t -> lines.named(t.getKey(), t.getValue()));
      boolean skips = begun.isPresent();
      if (skips) {
        session.warn(MIXED);
      }
      for (ClusterSummary.Group group : cluster.groups()) {
        boolean here = skips && begun.get().group().equals(group.name());
        if (!skips || here) {
          group(group, here ? begun.get() : ExportFile.ResumePoint.beginning(group.name()));
        }
        skips &= !here;
      }
    }

    /** Exports a group. If a node fails, the next one resumes where it stopped. */
    private void group(ClusterSummary.Group group, ExportFile.ResumePoint from) throws IOException {
      Set<Long> revisions = new HashSet<>();
      source.read(
          group,
          (node, reader) -> {
            if (revisions.add(reader.view().getLong("revision")) && revisions.size() > 1) {
              session.warn(MIXED);
            }
            if (out.lines() == 0) {
              reader.libraries().forEach(text -> out.line(ItemLines.ofLibrary(text)));
              written |= out.lines() > 0;
            }
            ExportFile.ResumePoint place = out.last(group.name()).orElse(from);
            if (place.family() == RECORDS) {
              reader.read(RECORDS, place.after(), page -> write(group.name(), RECORDS, page));
              place =
                  new ExportFile.ResumePoint(group.name(), TREES, Bytes.EMPTY, Optional.empty());
              out.reached(cluster, place);
            }
            reader.read(TREES, place.after(), page -> write(group.name(), TREES, page));
          });
    }

    private void write(String group, int family, ArchivePage page) {
      for (Bytes item : page.items()) {
        Optional<String> line =
            family == RECORDS
                ? Optional.of(ItemLines.ofRecords(item))
                : lines.of(TreeItem.decode(item));
        line.ifPresent(out::line);
        written |= line.isPresent();
      }
      pace.passed(group, page.items().stream().mapToLong(Bytes::length).sum(), page.items().size());
      page.next()
          .ifPresent(after ->
              out.reached(cluster, new ExportFile.ResumePoint(group, family, after, lines.tree())));
    }
  }
}
