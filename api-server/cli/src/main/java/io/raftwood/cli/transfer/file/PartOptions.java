package io.raftwood.cli.transfer.file;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.source.SourceOptions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of an import that only backups and exports have. */
public final class PartOptions {
  @Option(
      names = "--database",
      paramLabel = "N",
      description =
          "Import this database of a backup or an export: its keys, tables and trees, or what"
              + " --match, --table and --tree select of it.")
  private Optional<Integer> database = Optional.empty();

  @Option(
      names = "--table",
      paramLabel = "NAME",
      description = "Import this hustdb table of --database, or else of database 0. Repeatable.")
  private List<String> tables = List.of();

  @Option(
      names = "--tree",
      paramLabel = "NAME",
      description = "Import this tree of --database, or else of database 0. Repeatable.")
  private List<String> trees = List.of();

  /** It names the default, and stays for the scripts that give it. */
  @Option(names = "--keep-existing", hidden = true)
  private boolean keepExisting;

  @Option(
      names = "--dry-run",
      description =
          "Import nothing: count the keys of a backup or an export, and list those that exist.")
  private boolean dryRun;

  /** Refuses options that have no effect, or contradict {@code --overwrite}. */
  public void requireFit(boolean backupOrExport, boolean overwrite) {
    boolean selects = database.isPresent() || !tables.isEmpty() || !trees.isEmpty();
    if (!backupOrExport && (keepExisting || dryRun || selects)) {
      throw CommandFailedException.usage(
          "--database, --table, --tree, --keep-existing and --dry-run"
              + " are for a backup or an export");
    }
    if (keepExisting && overwrite) {
      throw CommandFailedException.usage("give either --keep-existing or --overwrite");
    }
  }

  public ImportSelection selection(SourceOptions from) {
    return new ImportSelection(from, database.map(from::wholeDatabase), tables, trees);
  }

  public boolean isDryRun() {
    return dryRun;
  }
}
