package io.raftwood.cli.backup;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestFlags;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.RateOption;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.ProgressLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code raftwood backup}. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Saves and restores backups. A backup is one file with all records and trees, including"
          + " versions, revisions, expiry times and tree structure. It omits the cache, and lists"
          + " users and nodes by name only.",
      "It is a snapshot of all groups at one moment, with every write acknowledged before the"
          + " command began. Needs the admin role."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood backup save monday.backup --endpoints 10.0.0.1:8082,10.0.0.2:8082 --rate 20",
      "  raftwood backup save before.backup --at 10m",
      "  raftwood backup inspect monday.backup",
      "  raftwood backup restore monday.backup --endpoints 10.0.1.1:8082",
      "",
      "Exit codes: 0 done, 1 rejected or failed, 2 usage, 3 cluster unavailable,",
      "6 outcome unknown: run the restore again."
    })
public final class BackupCommand extends CommandGroup {
  private static final String PIPE = "-";

  private final StandardStreams streams;

  private BackupCommand(StandardStreams streams) {
    this.streams = streams;
  }

  /** The command with its subcommands. */
  public static CommandLine line(StandardStreams streams) {
    return new CommandLine(new BackupCommand(streams));
  }

  @Command(
      name = "save",
      mixinStandardHelpOptions = true,
      description = {
        "Writes a backup to FILE, which must not exist. FILE appears only when it is complete. - is standard output.",
        "The other nodes are discovered through --endpoints. Each group is read from a follower,"
            + " at its address in the cluster map."
      })
  int save(
      @Mixin RequestFlags options,
      @Mixin SavedUsers users,
      @Mixin RateOption rate,
      @Option(names = "--progress", description = ProgressLine.OPTION_HELP) boolean logged,
      @Option(
              names = "--at",
              paramLabel = "TIME",
              description =
                  "Save the data as it was then, from the nodes' history: a time with a zone"
                      + " (2026-01-05T14:02:00Z), an age (10m), or log positions"
                      + " (data-0=1234,data-1=567).")
          String time,
      @Parameters(paramLabel = "FILE") Path file) {
    Optional<PastMoment> at =
        Optional.ofNullable(time).map(text -> PastMoment.parse(text, Instant.now()));
    TransferProgress pace = pace(rate.mibPerSecond(), logged);
    boolean piped = file.toString().equals(PIPE);
    if (piped && streams.terminal().getAsBoolean()) {
      throw CommandFailedException.usage(
          "a backup is binary: redirect standard output, or give a file");
    }
    String name = piped ? "standard output" : file.toString();
    try {
      if (piped) {
        return new BackupSave(session(options), pace, spec.commandLine().getErr(), at, users)
            .run(new BackupWriter(new BackupOutput.ToPipe(streams.out())), name);
      }
      return new BackupSave(session(options), pace, out(), at, users)
          .run(file, BackupOutput.Check.NONE);
    } catch (IOException e) {
      throw failure("cannot write " + name, e);
    } finally {
      pace.end();
    }
  }

  @Command(
      name = "rotate",
      mixinStandardHelpOptions = true,
      description =
          "Saves and verifies DIR/raftwood-TIME.backup, deletes the oldest such files of the"
              + " same cluster, runs the upload, and records the time in the cluster.")
  int rotate(
      @Mixin RequestFlags options,
      @Mixin SavedUsers users,
      @Mixin RateOption rate,
      @Option(
              names = "--keep",
              required = true,
              paramLabel = "N",
              description = "How many backups stay, including the new one.")
          int keep,
      @Option(
              names = "--upload",
              paramLabel = "COMMAND",
              description =
                  "A bash command that copies the file in the variable BACKUP_FILE elsewhere.")
          String command,
      @Option(
              names = "--max-age",
              paramLabel = "AGE",
              defaultValue = "${env:RAFTWOOD_BACKUP_MAX_AGE}",
              description = "First do as 'backup expect AGE' (or RAFTWOOD_BACKUP_MAX_AGE).")
          String maxAge,
      @Parameters(paramLabel = "DIR") Path directory) {
    if (keep < 1) {
      throw CommandFailedException.usage("--keep: at least 1");
    }
    Optional<BackupUpload> upload = Optional.ofNullable(command).map(BackupUpload::new);
    BackupSchedule schedule = new BackupSchedule(session(options));
    Optional.ofNullable(maxAge).map(BackupSchedule::expect).ifPresent(schedule::report);
    Instant now = Instant.now();
    try {
      // Old files go before the upload: one that keeps failing must not fill the disk.
      int code =
          BackupRotation.run(
              directory, now, keep, file -> saveVerified(options, users, rate, file));
      if (code == ExitCode.OK) {
        upload.ifPresent(step -> step.run(BackupRotation.file(directory, now)));
        schedule.report(BackupSchedule.COMPLETE);
      }
      return code;
    } catch (IOException e) {
      throw failure("cannot delete old backups in " + directory, e);
    }
  }

  /** A run that is killed while it verifies must not leave one backup more than is to be kept. */
  private int saveVerified(RequestFlags options, SavedUsers users, RateOption rate, Path file) {
    TransferProgress saving = pace(rate.mibPerSecond(), false);
    try {
      return new BackupSave(session(options), saving, out(), Optional.empty(), users)
          .run(
              file,
              reader -> {
                saving.end();
                BackupRestore.requireAllSlots(verify(reader, false));
              });
    } catch (IOException e) {
      throw failure("cannot write " + file, e);
    } finally {
      saving.end();
    }
  }

  @Command(
      name = "expect",
      mixinStandardHelpOptions = true,
      description = "Sets how long after the last 'backup rotate' the next one is overdue.")
  int expect(
      @Mixin RequestFlags options,
      @Parameters(paramLabel = "AGE", description = "Such as 26h; 0 if there is no schedule.")
          String maxAge) {
    new BackupSchedule(session(options)).print(BackupSchedule.expect(maxAge), out());
    return ExitCode.OK;
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description = "Shows when 'backup rotate' last succeeded, and when the next is due.",
      footer = {"", "Exit code 1 if it is overdue."})
  int status(@Mixin RequestFlags options) {
    boolean overdue = new BackupSchedule(session(options)).print(BackupSchedule.STATUS, out());
    return overdue ? ExitCode.FAILED : ExitCode.OK;
  }

  @Command(
      name = "history",
      mixinStandardHelpOptions = true,
      description =
          "Shows the times and log indexes that 'save --at' can reach, by group and node.")
  int history(@Mixin RequestFlags options) {
    CommandSession session = session(options);
    ClusterSummary cluster = ClusterSummary.ask(session);
    ClusterWindows.ask(session, cluster).print(session, cluster);
    return ExitCode.OK;
  }

  @Command(
      name = "inspect",
      mixinStandardHelpOptions = true,
      description = "Verifies the checksums of a backup and prints its manifest.",
      footer = {"", "Exit code 1 if it is damaged."})
  int inspect(
      @Option(names = "--progress", description = ProgressLine.OPTION_HELP) boolean logged,
      @Parameters(paramLabel = "FILE") Path file) {
    try (BackupReader reader = open(file)) {
      Manifest manifest = verify(reader, logged);
      out().print(SavedUsers.concealed(manifest).encode().toUtf8());
      out().flush();
      BackupRestore.requireAllSlots(manifest);
      return ExitCode.OK;
    } catch (IOException e) {
      throw failure("cannot read " + file, e);
    }
  }

  private Manifest verify(BackupReader reader, boolean logged) throws IOException {
    TransferProgress pace = pace(0, logged);
    try {
      return BackupRestore.verify(reader, pace);
    } finally {
      pace.end();
    }
  }

  @Command(
      name = "restore",
      mixinStandardHelpOptions = true,
      description = {
        "Verifies a backup, then restores it into a new, empty cluster with any number of nodes"
            + " and groups.",
        "Versions, revisions, expiry times and tree node ids are kept; later writes get higher"
            + " revisions. Expired records are skipped.",
        "If it is interrupted, run it again. Keep clients away until it has finished."
      })
  int restore(
      @Mixin RequestFlags options,
      @Mixin RateOption rate,
      @Option(names = "--progress", description = ProgressLine.OPTION_HELP) boolean logged,
      @Option(
              names = "--drop-lead",
              description =
                  "If the time of the saved cluster was ahead of the wall clock, move all expiry"
                      + " times back by that lead. Remaining TTLs are kept.")
          boolean dropLead,
      @Parameters(paramLabel = "FILE") Path file) {
    TransferProgress pace = pace(0, logged);
    try (BackupReader reader = open(file)) {
      Manifest manifest = BackupRestore.verify(reader, pace);
      pace.end();
      pace = pace(rate.mibPerSecond(), logged);
      return new BackupRestore(session(options), pace, out()).run(reader, manifest, dropLead);
    } catch (IOException e) {
      throw failure("cannot read " + file, e);
    } finally {
      pace.end();
    }
  }

  @Command(
      name = "abort-restore",
      mixinStandardHelpOptions = true,
      description = {
        "Ends an unfinished restore, so that the groups can split again.",
        "What it has restored stays, so the data is incomplete, and the restore cannot be resumed."
            + " Safe to repeat."
      })
  int abortRestore(@Mixin RequestFlags options) {
    int ended = RestoreAbort.run(session(options));
    out().println(ended == 0 ? "no restore is in progress" : "aborted; the data is incomplete");
    out().flush();
    return ExitCode.OK;
  }

  private static BackupReader open(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException("it is a directory");
    }
    if (!Files.isRegularFile(file) && (Files.exists(file) || file.toString().equals(PIPE))) {
      throw new IOException("a backup is read from its end, so it must be a file and not a pipe");
    }
    return new BackupReader(file);
  }

  private CommandSession session(RequestFlags options) {
    return new CommandSession(options, streams, spec.commandLine().getErr(), new BackupRefusals());
  }

  private TransferProgress pace(double rate, boolean logged) {

    return new TransferProgress(
        new ProgressLine(spec.commandLine().getErr(), streams.errTerminal().getAsBoolean(), logged),
        rate);
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }

  private static CommandFailedException failure(String what, IOException e) {
    return new CommandFailedException(ExitCode.FAILED, what + ": " + IoErrors.reason(e));
  }
}
