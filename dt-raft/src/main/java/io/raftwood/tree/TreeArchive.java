package io.raftwood.tree;

import io.raftwood.backup.Archive;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.PageBuilder;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangeTarget;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.structure.TreeCatalog;
import io.raftwood.tree.structure.TreeDump;
import io.raftwood.tree.structure.TreeItem;
import io.raftwood.tree.structure.TreeRestore;
import java.util.Optional;

/** The backup archive of a group's trees; see {@link TreeDump} and {@link TreeRestore}. */
public final class TreeArchive implements Archive {
  @Override
  public int family() {
    return Family.TREE.id();
  }

  @Override
  public ArchivePage page(StorageView view, Bytes after, int bytesMax) {
    PageBuilder page = new PageBuilder(bytesMax);
    Optional<Bytes> next =
        new TreeDump(
                view,
                OwnershipRow.read(view).slots(),
                item -> {
                  page.add(item);
                  return page.isFull();
                })
            .run(after);
    return page.page(next);
  }

  @Override
  public long count(StorageView view) {
    return TreeCatalog.items(view, OwnershipRow.read(view).slots());
  }

  @Override
  public int slotOf(Bytes item, SlotRule rule) {
    return TreeItem.decode(item).slot();
  }

  /** A tree is restored whole or not at all; single entries are loaded by other commands. */
  @Override
  public boolean allows(RestoreRule rule) {
    return rule == RestoreRule.RESTORE;
  }

  @Override
  public Landing put(ApplyContext context, RestoreRule rule, Bytes encoded) {
    TreeItem item = TreeItem.decode(encoded);
    switch (TreeRestore.put(context.batch(), item)) {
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
