package io.raftwood.cli.transfer.cluster;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.GroupReader;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.raft.Family;
import io.raftwood.tree.structure.DatabaseTreeItem;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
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
  private final Consumer<Bytes> treeItems;
  private final BooleanSupplier wantsTrees;
  private final Set<Long> revisions = new HashSet<>();
  private Optional<Bytes> cursor = Optional.of(Bytes.EMPTY);
  private Optional<Bytes> treeCursor = Optional.of(Bytes.EMPTY);
  private boolean begun;

  private RecordPages(
      String group,
      TransferProgress pace,
      ObjLongConsumer<Bytes> items,
      Consumer<Bytes> libraries,
      Consumer<Bytes> treeItems,
      BooleanSupplier wantsTrees) {
    this.wantsTrees = wantsTrees;
    this.libraries = libraries;
    this.treeItems = treeItems;
    this.group = group;
    this.pace = pace;
    this.items = items;
  }

  /** Gives the records and elements of all groups to {@code items}, with the time of their view. */
  public static void read(
      ClusterReader cluster, TransferProgress pace, ObjLongConsumer<Bytes> items)
      throws IOException {
    for (ClusterSummary.Group group : cluster.cluster().groups()) {
      cluster.read(
          group, new RecordPages(group.name(), pace, items, _ -> {}, _ -> {}, () -> false));
    }
  }

  /**
   * The same for an export: the text of each library comes first, and the items of a group's trees
   * after its records.
   *
   * @param only the one database to read, which leaves out the libraries: all databases share them
   * @param wantsTrees is asked before each page of trees
   */
  public static void readWithTrees(
      ClusterReader cluster,
      TransferProgress pace,
      Optional<Integer> only,
      ObjLongConsumer<Bytes> items,
      Consumer<Bytes> libraries,
      Consumer<DatabaseTreeItem> trees,
      BooleanSupplier wantsTrees)
      throws IOException {
    ObjLongConsumer<Bytes> records =
        (item, clockMillis) -> {
          if (only.isEmpty() || only.get() == DatabaseItem.decode(item).database()) {
            items.accept(item, clockMillis);
          }
        };
    Consumer<Bytes> treeItems =
        bytes -> {
          DatabaseTreeItem item = DatabaseTreeItem.decode(bytes);
          if (only.isEmpty() || only.get() == item.database()) {
            trees.accept(item);
          }
        };
    Consumer<Bytes> texts = only.isEmpty() ? libraries : _ -> {};
    for (ClusterSummary.Group group : cluster.cluster().groups()) {
      cluster.read(
          group, new RecordPages(group.name(), pace, records, texts, treeItems, wantsTrees));
    }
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
    while (treeCursor.isPresent() && wantsTrees.getAsBoolean()) {
      treeCursor = take(reader.page(Family.TREE.id(), treeCursor.get()), treeItems);
    }
  }

  /** Returns the cursor after the page. */
  private Optional<Bytes> take(ArchivePage page, Consumer<Bytes> sink) {
    page.items().forEach(sink);
    pace.passed(group, page.items().stream().mapToLong(Bytes::length).sum(), page.items().size());
    return page.next();
  }
}
