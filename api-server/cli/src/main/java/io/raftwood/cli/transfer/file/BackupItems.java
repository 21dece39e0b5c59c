package io.raftwood.cli.transfer.file;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cli.backup.VerifiedBackup;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.redis.machine.script.LibraryArchive;
import io.raftwood.tree.structure.DatabaseTreeItem;
import io.raftwood.tree.structure.TreeItem;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The items of a backup. As in an export, a tree is its keys, values and properties. */
final class BackupItems implements ImportFile {
  private final VerifiedBackup backup;
  private final String digest;
  private long number;

  /** The name of the tree whose items are being read. */
  private Bytes tree = Bytes.EMPTY;

  BackupItems(VerifiedBackup backup) {
    this.backup = backup;
    this.digest = backup.digest();
  }

  @Override
  public String places() {
    return "items";
  }

  @Override
  public boolean isRedisAlone() {
    return backup.isRedisAlone();
  }

  @Override
  public String digest() {
    return digest;
  }

  @Override
  public boolean beginsWith(long count, String expected) {
    return digest.equals(expected);
  }

  @Override
  public void read(long skipped, Visitor visitor) throws IOException {
    number = 0;
    if (skipped == 0) {
      // They are in the manifest, and so have no places of their own.
      backup.limits().forEach(limit -> visitor.item(0, new ImportItem.SizeLimit(limit)));
    }
    BiConsumer<Bytes, Function<Bytes, Optional<ImportItem>>> visit =
        (bytes, decoder) -> {
          number++;
          // Also if it is skipped: it may name the tree of the next ones.
          Optional<ImportItem> item = decode(bytes, decoder);
          if (number > skipped) {
            item.ifPresent(one -> visitor.item(number, one));
            visitor.passed(number, bytes.length());
          }
        };
    backup.forEachItem(
        bytes -> visit.accept(bytes, BackupItems::ofRecords),
        bytes -> visit.accept(bytes, this::ofTrees),
        bytes ->
            visit.accept(
                bytes, item -> Optional.of(new ImportItem.LibraryText(LibraryArchive.text(item)))));
  }

  private Optional<ImportItem> decode(Bytes bytes, Function<Bytes, Optional<ImportItem>> decoder) {
    try {
      return decoder.apply(bytes);
    } catch (MalformedBytesException e) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "item %d of the backup cannot be read (%s): a newer version may have saved it"
              .formatted(number, e.getMessage()));
    }
  }

  private static Optional<ImportItem> ofRecords(Bytes bytes) {
    DatabaseItem whole = DatabaseItem.decode(bytes);
    return Optional.of(
        ElementItem.isOne(whole.item())
            ? new ImportItem.Element(whole.database(), ElementItem.decode(whole.item()))
            : ImportItem.of(whole.database(), RecordItem.decode(whole.item())));
  }

  private Optional<ImportItem> ofTrees(Bytes bytes) {
    DatabaseTreeItem whole = DatabaseTreeItem.decode(bytes);
    int database = whole.database();
    TreeItem item = whole.item();
    if (item instanceof TreeItem.Tree start && !start.whole()) {
      tree = start.id().name();
      return Optional.of(new ImportItem.TreeStart(database, tree));
    }
    if (item instanceof TreeItem.Property property) {
      boolean ofRoot = ImportItem.TreeProperty.isRoot(property.node());
      return Optional.of(
          new ImportItem.TreeProperty(database, tree, ofRoot, property.name(), property.value()));
    }
    return item instanceof TreeItem.Entry entry
        ? Optional.of(new ImportItem.TreeEntry(database, tree, entry.key(), entry.value()))
        : Optional.empty();
  }
}
