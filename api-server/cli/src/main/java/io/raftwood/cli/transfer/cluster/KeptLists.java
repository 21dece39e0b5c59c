package io.raftwood.cli.transfer.cluster;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.transfer.cluster.ImportCalls.Item;
import io.raftwood.cli.transfer.item.ImportItem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The lists of an export that the cluster has already, and keeps whole. Their elements must not be
 * sent: a list remembers how far an earlier import or restore has come, and would take those beyond
 * that for the rest. Not thread-safe.
 */
final class KeptLists {
  /** More than a request has, so the lines of several lists may alternate. */
  private static final int NAME_BYTES_MAX = 4 << 20;

  private static final int NAME_OVERHEAD = 100;

  private final TargetKeys target;
  private final Set<ImportProbe.OfKey> latest = new LinkedHashSet<>();
  private long bytes;

  KeptLists(TargetKeys target) {
    this.target = target;
  }

  /** Those of {@code items} that are not of such a list. */
  List<Item> without(List<Item> items) {
    while (bytes > NAME_BYTES_MAX) {
      ImportProbe.OfKey oldest = latest.iterator().next();
      latest.remove(oldest);
      bytes -= oldest.name().length() + NAME_OVERHEAD;
    }
    Map<Integer, List<Bytes>> begun = new TreeMap<>();
    items.stream()
        .flatMap(item -> item.ofList().stream())
        .filter(element -> element.beginsList() && !has(element))
        .forEach(first ->
            begun
                .computeIfAbsent(first.database(), database -> new ArrayList<>())
                .add(first.name()));
    begun.forEach(
        (database, names) -> target.lists(database, names).forEach(name -> keep(database, name)));
    return items.stream().filter(item -> item.ofList().filter(this::has).isEmpty()).toList();
  }

  private void keep(int database, Bytes name) {
    // A copy, since a name is a slice of the whole response.
    if (latest.add(new ImportProbe.OfKey(database, Bytes.wrap(name.toArray())))) {
      bytes += name.length() + NAME_OVERHEAD;
    }
  }

  private boolean has(ImportItem.Element element) {
    return latest.contains(new ImportProbe.OfKey(element.database(), element.name()));
  }
}
