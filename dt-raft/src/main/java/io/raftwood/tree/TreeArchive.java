package io.raftwood.tree;

import io.raftwood.backup.Archive;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.PageBuilder;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangeTarget;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.structure.DatabaseTreeItem;
import io.raftwood.tree.structure.TreeCatalog;
import io.raftwood.tree.structure.TreeDump;
import io.raftwood.tree.structure.TreeItem;
import io.raftwood.tree.structure.TreeRestore;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The backup archive of a group's trees, database by database; see {@link TreeDump} and {@link
 * TreeRestore}. A cursor is that of a dump, behind the prefix of its database.
 */
public final class TreeArchive implements Archive {
  @Override
  public int family() {
    return Family.TREE.id();
  }

  @Override
  public ArchivePage page(StorageView view, Bytes after, int bytesMax) {
    PageBuilder page = new PageBuilder(bytesMax);
    Predicate<Bytes> sink =
        item -> {
          page.add(item);
          return page.isFull();
        };
    Ownership ownership = OwnershipRow.read(view);
    int resumed = Databases.of(after);
    for (int database : Databases.used(view)) {
      if (database < resumed) {
        continue;
      }
      Bytes prefix = Databases.prefix(database);
      page.useHeader(DatabaseTreeItem.header(database));
      Optional<Bytes> next =
          new TreeDump(Databases.in(database, view), ownership.in(database), sink)
              .run(database == resumed ? after.slice(prefix.length()) : Bytes.EMPTY);
      if (next.isPresent()) {
        return page.page(next.map(prefix::concat));
      }
    }
    return page.page(Optional.empty());
  }

  @Override
  public long count(StorageView view) {
    Ownership ownership = OwnershipRow.read(view);
    return Databases.used(view).stream()
        .mapToLong(
            database -> TreeCatalog.items(Databases.in(database, view), ownership.in(database)))
        .sum();
  }

  @Override
  public int slotOf(Bytes item, SlotRule rule) {
    DatabaseTreeItem whole = DatabaseTreeItem.decode(item);
    return rule.in(whole.database()).placement(whole.item().slot());
  }

  @Override
  public int level(Bytes item) {
    return DatabaseTreeItem.decode(item).database() == 0
        ? FeatureLevel.FIRST
        : Feature.HTTP_DATABASES.level();
  }

  /** A tree is restored whole or not at all; single entries are loaded by other commands. */
  @Override
  public boolean allows(RestoreRule rule) {
    return rule == RestoreRule.RESTORE;
  }

  @Override
  public Landing put(ApplyContext group, RestoreRule rule, Bytes encoded) {
    DatabaseTreeItem decoded = DatabaseTreeItem.decode(encoded);
    ApplyContext context = Databases.in(decoded.database(), group);
    TreeItem item = decoded.item();
    switch (TreeRestore.put(context, item)) {
      case WRITTEN:
        if (item instanceof TreeItem.Tree tree && tree.whole()) {
          ChangeTarget whole = ChangeTarget.whole(ChangeKind.TREE, tree.id().name());
          context.changes().put(whole, 0, 0, Bytes.EMPTY);
        }
        return Landing.WRITTEN;
      case KEPT:
        return Landing.KEPT;
      default:
        return Landing.REFUSED;
    }
  }
}
