package io.raftwood.cli.transfer.file;

import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.backup.VerifiedBackup;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.transfer.cluster.DatabaseRoom;
import io.raftwood.cli.transfer.cluster.ImportPosition;
import io.raftwood.cli.transfer.cluster.ImportRule;
import io.raftwood.cli.transfer.cluster.ImportSink;
import io.raftwood.cli.transfer.cluster.PinNotice;
import io.raftwood.cli.transfer.cluster.TargetKeys;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.source.ImportInput;
import io.raftwood.cli.transfer.state.StateLock;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Imports the selected part of a backup or an export: first the checks that change nothing, then
 * the writes. Methods throw {@link CommandFailedException}. Not thread-safe.
 */
public final class PartImport {
  private final CommandSession session;
  private final ImportInput input;
  private final ImportSelection selection;
  private final ImportRule rule;
  private final Optional<Path> state;
  private final Supplier<TransferProgress> checks;
  private final TargetKeys target;
  private final DatabaseRoom room;
  private final UnfinishedKeys unfinished;
  private Optional<VerifiedBackup> backup = Optional.empty();

  /** {@code checks} gives the display of each pass that writes nothing. */
  public PartImport(
      CommandSession session,
      ImportInput input,
      ImportSelection selection,
      ImportRule rule,
      Optional<Path> state,
      Supplier<TransferProgress> checks) {
    this.session = session;
    this.input = input;
    this.selection = selection;
    this.rule = rule;
    this.state = state.or(() -> input.path().map(PartImport::checkpointOf));
    this.checks = checks;
    this.target = new TargetKeys(session);
    this.room = new DatabaseRoom(session, target);
    this.unfinished = new UnfinishedKeys(home(), () -> ClusterSummary.ask(session).id());
  }

  /** Beside the file, or in the working directory: backups are often kept read-only. */
  private static Path checkpointOf(Path file) {
    Path name = Path.of(file.getFileName() + ".imported");
    return Files.isRegularFile(file) && Files.isWritable(file.toAbsolutePath().getParent())
        ? file.resolveSibling(name)
        : name;
  }

  /** Where the import's other files go, also if it has no checkpoint. */
  private Path home() {
    return state.orElse(Path.of("stdin.imported")).toAbsolutePath();
  }

  /** Prints the keys that exist, and the counts; fails if the import would be refused. */
  public void dryRun(PrintWriter out) throws IOException {
    ImportFile file = open(false);
    TransferProgress pace = checks.get();
    ImportSurvey survey =
        new ImportSurvey(
            session,
            rule,
            room,
            unfinished,
            label -> {
              pace.end();
              out.println("exists: " + label);
            });
    Gaps gaps = new Gaps();
    scan(
        file,
        0,
        pace,
        item -> {
          survey.add(item);
          if (item instanceof ImportItem.OfDatabase part) {
            new PinNotice(session, part.database()).give();
          }
          if (item instanceof ImportItem.TreeProperty property) {
            property.gap().ifPresent(gaps::add);
          }
        });
    survey.flush();
    addMissing(gaps);
    out.println("dry run: " + survey.summary());
    out.flush();
    requireRoom(survey);
    gaps.requireNone("would not be imported");
  }

  /** Imports, and gives the sink with the outcome to {@code report}. */
  public void run(TransferProgress pace, Consumer<ImportSink> report) throws IOException {
    if (state.isEmpty()) {
      run(state, pace, report);
      return;
    }
    // While another import has the usual checkpoint, this one gets its own, and resumes from that.
    Path own = StateLock.beside(state.get(), rule + selection.identity());
    Optional<StateLock> usual = Files.exists(own) ? Optional.empty() : StateLock.tryOn(state.get());
    StateLock lock =
        usual
            .or(() -> StateLock.tryOn(own))
            .orElseThrow(() ->
                new CommandFailedException(
                    ExitCode.FAILED,
                    "another import is using " + own + ": give each its own --state"));
    try (lock) {
      run(usual.isPresent() ? state : Optional.of(own), pace, report);
    }
  }

  private void run(Optional<Path> checkpoint, TransferProgress pace, Consumer<ImportSink> report)
      throws IOException {
    ImportFile file = open(true);
    ImportSink sink = new ImportSink(session, rule, selection.isRedisAlone(file));
    FileImport writes =
        new FileImport(
            file,
            sink,
            new ItemWriter(sink, selection, target, unfinished, new LimitImport(session, home())),
            pace,
            new ImportPosition(session, sink, checkpoint, selection.identity()),
            selection);
    long skipped = writes.resume(input);
    if (room.hasLimits()) {
      ImportSurvey survey = new ImportSurvey(session, rule, room, unfinished, label -> {});
      scan(
          file,
          skipped,
          checks.get(),
          item -> {
            if (item instanceof ImportItem.OfDatabase part
                && room.isLimited(part.database())
                && DatabaseRoom.bytes(part, true) > 0) {
              survey.add(item);
            }
          });
      survey.flush();
      requireRoom(survey);
    }
    backup.ifPresent(verified -> verified.raiseRevisions(session));
    pace.expect(input.size());
    pace.limitFromNow();
    try (unfinished;
        sink) {
      writes.run();
    }
    pace.end();
    addMissing(sink.gaps());
    report.accept(sink);
  }

  private ImportFile open(boolean writes) throws IOException {
    unfinished.warnings().forEach(session::warn);
    if (!input.isBackup()) {
      if (writes && room.hasLimits() && !input.isRepeatable()) {
        input.seekable(home().getParent());
      }
      ExportLines lines = new ExportLines(input);
      if (writes && input.isRepeatable()) {
        lines.check(checks.get());
      }
      return lines;
    }
    TransferProgress pace = checks.get();
    try {
      backup =
          Optional.of(new VerifiedBackup(input.name(), input.seekable(home().getParent()), pace));
      return new BackupItems(backup.get());
    } finally {
      pace.end();
    }
  }

  private void scan(
      ImportFile file, long skipped, TransferProgress pace, Consumer<ImportItem> selected)
      throws IOException {
    pace.expect(input.size());
    try {
      file.read(
          skipped,
          ImportFile.Visitor.of(
              item -> selection.select(item).ifPresent(selected),
              bytes -> pace.passed("counting", bytes, 1)));
    } catch (ImportFile.InvalidLineException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage() + "; nothing was imported");
    } finally {
      pace.end();
    }
  }

  private void requireRoom(ImportSurvey survey) {
    try {
      survey.growth().forEach(room::take);
    } catch (CommandFailedException e) {
      throw new CommandFailedException(
          e.exitCode(), e.token(), "nothing was imported: " + e.getMessage());
    }
  }

  private void addMissing(Gaps gaps) {
    selection.warnings(input.name()).forEach(text -> session.warn("raftwood: " + text));

    selection.missing().forEach(what -> gaps.add(input.name() + " has no " + what));
    backup.flatMap(VerifiedBackup::missingSlots).ifPresent(gaps::add);
  }
}
