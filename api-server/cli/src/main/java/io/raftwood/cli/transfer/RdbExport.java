package io.raftwood.cli.transfer;

import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.transfer.cluster.RecordPages;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.redis.rdb.RdbVersion;
import io.raftwood.redis.rdb.RdbWriter;
import io.raftwood.tree.structure.TreeItem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Exports the cluster, or one database, as an RDB file. Methods throw {@link
 * CommandFailedException}.
 */
final class RdbExport {
  private final CommandSession session;
  private final TransferProgress pace;
  private final Optional<Integer> database;
  private final Optional<Path> file;
  private final OutputStream standardOutput;
  private final boolean withJson;
  private RdbVersion version;
  private boolean begun;

  /** Writes to {@code file}, or else to {@code standardOutput}. */
  RdbExport(
      CommandSession session,
      TransferProgress pace,
      Optional<Integer> database,
      Optional<Path> file,
      OutputStream standardOutput,
      RdbVersion version,
      boolean withJson) {
    this.session = session;
    this.pace = pace;
    this.database = database;
    this.file = file;
    this.standardOutput = standardOutput;
    this.version = version;
    this.withJson = withJson;
  }

  /** One attempt. */
  void run(ClusterReader source) throws IOException {
    if (begun && file.isEmpty()) {
      throw ExportFile.cannotStartOver();
    }
    begun = true;
    Path spools =
        file.map(path -> path.toAbsolutePath().getParent())
            .orElse(Path.of(System.getProperty("java.io.tmpdir")));
    try (ExportFile out = ExportFile.to(file, standardOutput);
        RdbWriter writer = new RdbWriter(out.stream(), version, spools)) {
      if (withJson) {
        writer.includeJson();
      }
      AtomicBoolean trees = new AtomicBoolean();
      RecordPages.readWithTrees(
          source,
          pace,
          database,
          (item, clockMillis) -> {
            writer.add(item, clockMillis);
            if (writer.needsNewerVersion()) {
              raiseVersion();
            }
          },
          writer::addLibrary,
          item -> trees.compareAndSet(false, item.item() instanceof TreeItem.Tree),
          () -> !trees.get());
      Gaps gaps = new Gaps();
      gaps.addAll(writer.finish(trees.get()));
      new DatabaseLimits(session).of(database).forEach(limit -> gaps.add(limit.label()));
      out.done();
      pace.end();
      session.warn(
          String.format(
              Locale.ROOT,
              "raftwood: %s for %s, %.1f s",
              LeftOutKeys.counted(writer.keys()),
              version.servers(),
              pace.seconds()));

      writer.warning().ifPresent(text -> session.warn("raftwood: warning: " + text));
      gaps.requireNone("the file has everything else, but RDB cannot hold");
    }
  }

  private void raiseVersion() {
    if (file.isEmpty()) {
      throw CommandFailedException.usage(
          "the export is incomplete: a hash has expiring fields, so give --rdb-dialect redis or valkey");
    }
    version = RdbVersion.REDIS;
    throw ClusterReader.startingOver(
        "a hash has expiring fields, which need Redis 7.4 (or --rdb-dialect valkey)");
  }
}
