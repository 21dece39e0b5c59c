package io.raftwood.cli.transfer;

import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.transfer.cluster.RecordPages;
import io.raftwood.cli.transfer.item.ItemLines;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Exports the cluster, or one database, as JSON lines, all of one moment. Methods throw {@link
 * CommandFailedException}.
 */
final class LinesExport {
  private final CommandSession session;
  private final TransferProgress pace;
  private final Optional<Integer> database;
  private final Optional<Path> file;
  private final OutputStream standardOutput;
  private final ItemLines items;

  /** Of the latest attempt. */
  private long lines;

  /** Writes to {@code file}, or else to {@code standardOutput}. */
  LinesExport(
      CommandSession session,
      TransferProgress pace,
      Optional<Integer> database,
      Optional<Path> file,
      OutputStream standardOutput,
      ItemLines items) {
    this.session = session;
    this.pace = pace;
    this.database = database;
    this.file = file;
    this.standardOutput = standardOutput;
    this.items = items;
  }

  /** One attempt. */
  void run(ClusterReader source) throws IOException {
    if (lines > 0 && file.isEmpty()) {
      throw ExportFile.cannotStartOver();
    }
    lines = 0;
    try (ExportFile out = ExportFile.to(file, standardOutput)) {
      List<DatabaseLimits.Limit> limits = new DatabaseLimits(session).of(database);
      // The head waits for the first item: until then, standard output can start over too.
      Consumer<String> sink =
          line -> {
            if (lines == 0) {
              write(out, ItemLines.BEGIN);
              limits.forEach(limit -> write(out, ItemLines.ofLimit(limit)));
            }
            write(out, line);
          };
      RecordPages.readWithTrees(
          source,
          pace,
          database,
          (item, clockMillis) -> sink.accept(ItemLines.ofRecords(item)),
          text -> sink.accept(ItemLines.ofLibrary(text)),
          item -> items.of(item).ifPresent(sink),
          () -> true);
      sink.accept(ItemLines.END);
      out.done();
    }
    pace.end();
    session.warn(String.format(Locale.ROOT, "raftwood: %d lines, %.1f s", lines, pace.seconds()));
  }

  private void write(ExportFile out, String line) {
    try {
      out.stream().write(line.getBytes(StandardCharsets.UTF_8));
      out.stream().write('\n');
      lines++;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
