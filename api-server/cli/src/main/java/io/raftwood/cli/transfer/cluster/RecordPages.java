package io.raftwood.cli.transfer.cluster;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.GroupReader;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.raft.Family;
import io.raftwood.tree.structure.DatabaseTreeItem;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Reads each record and element of a group exactly once. If a node fails, the next one goes on
 * where it stopped, provided that its view is the same; otherwise the cluster's reader starts over.
 */
public final class RecordPages implements ClusterReader.GroupTask {
  private final String group;
  private final TransferProgress pace;
  private final ObjLongConsumer<Bytes> items;
  private final Consumer<Bytes> libraries;
  private final Optional<Consumer<Bytes>> treeItems;
  private final Set<Long> revisions = new HashSet<>();
  private Optional<Bytes> cursor = Optional.of(Bytes.EMPTY);
  private Optional<Bytes> treeCursor = Optional.of(Bytes.EMPTY);
  private boolean begun;
  private boolean trees;

  private RecordPages(
      String group,
      TransferProgress pace,
      ObjLongConsumer<Bytes> items,
      Consumer<Bytes> libraries,
      Optional<Consumer<Bytes>> treeItems) {
    this.libraries = libraries;
    this.treeItems = treeItems;
    this.group = group;
    this.pace = pace;
    this.items = items;
  }

  /**
   * Gives the items of all groups to {@code items}, each with the time of its view.
   *
   * @return whether the cluster has trees, which are not read
   */
  public static boolean read(
      ClusterReader cluster, TransferProgress pace, ObjLongConsumer<Bytes> items)
      throws IOException {
    return read(cluster, pace, items, text -> {});
  }

  /** The same after giving the text of each library to {@code libraries}. */
  public static boolean read(
      ClusterReader cluster,
      TransferProgress pace,
      ObjLongConsumer<Bytes> items,
      Consumer<Bytes> libraries)
      throws IOException {
    return readGroups(cluster, pace, items, libraries, Optional.empty());
  }

  /**
   * The same, but after the records of each group it gives the items of its trees to {@code trees}.
   */
  public static void readWithTrees(
      ClusterReader cluster,
      TransferProgress pace,
      ObjLongConsumer<Bytes> items,
      Consumer<Bytes> libraries,
      Consumer<Bytes> trees)
      throws IOException {
    readGroups(cluster, pace, items, libraries, Optional.of(trees));
  }

  private static boolean readGroups(
      ClusterReader cluster,
      TransferProgress pace,
      ObjLongConsumer<Bytes> items,
      Consumer<Bytes> libraries,
      Optional<Consumer<Bytes>> treeItems)
      throws IOException {
    boolean trees = false;
    for (ClusterSummary.Group group : cluster.cluster().groups()) {
      RecordPages pages = new RecordPages(group.name(), pace, items, libraries, treeItems);
      cluster.read(group, pages);
      trees |= pages.trees;
    }
    return trees;
  }

  @Override
  public void run(String node, GroupReader reader) {
    revisions.add(reader.view().getLong("revision"));
    if (revisions.size() > 1) {
      throw ClusterReader.startingOver("the view of " + group + " is lost");
    }
    if (!begun) {
      reader.libraries().forEach(libraries);
      begun = true;
    }
    long clockMillis = reader.view().getLongValue("clockMillis");
    Consumer<Bytes> records = item -> items.accept(item, clockMillis);
    cursor.ifPresent(
        after -> reader.read(Family.KV.id(), after, page -> cursor = take(page, records)));
    if (treeItems.isEmpty()) {
      trees =
          reader.firstPage(Family.TREE.id()).items().stream().anyMatch(DatabaseTreeItem::isTree);
    } else {
      treeCursor.ifPresent(after ->
          reader.read(Family.TREE.id(), after, page -> treeCursor = take(page, treeItems.get())));
    }
  }

  /** Returns the cursor after the page. */
  private Optional<Bytes> take(ArchivePage page, Consumer<Bytes> sink) {
    page.items().forEach(sink);
    pace.passed(group, page.items().stream().mapToLong(Bytes::length).sum(), page.items().size());
    return page.next();
  }
}
