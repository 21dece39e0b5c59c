package io.raftwood.cli.transfer.file;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.redis.GlobPattern;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The part of a backup or an export that is imported. Not thread-safe. */
final class ImportSelection {
  private final Optional<DatabaseChoice> databases;
  private final GlobPattern pattern;
  private final Set<Bytes> tables = new TreeSet<>();
  private final Set<Bytes> trees = new TreeSet<>();
  private final Set<Bytes> tablesFound = new HashSet<>();
  private final Set<Bytes> treesFound = new HashSet<>();
  private boolean keyFound;

  /** Selects the union of the keys, tables and trees; everything if none is given. */
  ImportSelection(
      Optional<DatabaseChoice> databases, String pattern, List<String> tables, List<String> trees) {
    this.databases = databases;
    this.pattern = new GlobPattern(Bytes.utf8(pattern));
    tables.forEach(name -> this.tables.add(Bytes.utf8(name)));
    trees.forEach(name -> this.trees.add(Bytes.utf8(name)));
  }

  boolean isEverything() {
    return databases.isEmpty() && tables.isEmpty() && trees.isEmpty();
  }

  /** Whether it takes nothing from database 0, the only one that hustdb's clients can write. */
  boolean isRedisAlone() {
    return tables.isEmpty() && databases.filter(choice -> !choice.includes(0)).isPresent();
  }

  /** The item in its target database, if it is selected. */
  Optional<ImportItem> select(ImportItem item) {
    if (isEverything()) {
      return Optional.of(item);
    }
    if (item instanceof ImportItem.OfKey key) {
      Optional<ImportItem> selected =
          databases
              .filter(choice -> choice.includes(key.database()) && pattern.matches(key.name()))
              .map(choice -> choice.all() ? key : key.in(choice.target()));
      keyFound |= selected.isPresent();
      return selected;
    }
    if (item instanceof ImportItem.LibraryText) {
      return Optional.empty();
    }
    boolean named =
        item instanceof ImportItem.TableRecord record
            ? find(record.item().id().table(), tables, tablesFound)
            : find(((ImportItem.OfTree) item).tree(), trees, treesFound);
    return named ? Optional.of(item) : Optional.empty();
  }

  private static boolean find(Bytes name, Set<Bytes> wanted, Set<Bytes> found) {
    if (wanted.contains(name)) {
      found.add(name);
    }
    return found.contains(name);
  }

  /** What was asked for, but was not among the items so far. */
  List<String> missing() {
    List<String> missing = new ArrayList<>();
    if (databases.isPresent() && !keyFound) {
      String glob = pattern.text().toUtf8();
      missing.add(
          "key"
              + (databases.get().all() ? "" : " in database " + databases.get().source())
              + (glob.equals("*") ? "" : " that matches " + glob));
    }
    tables.stream()
        .filter(name -> !tablesFound.contains(name))
        .forEach(name -> missing.add("table " + name.toUtf8()));
    trees.stream()
        .filter(name -> !treesFound.contains(name))
        .forEach(name -> missing.add("tree " + name.toUtf8()));
    return missing;
  }

  /** Tells it from other selections in a checkpoint; empty for everything. */
  String identity() {
    if (isEverything()) {
      return "";
    }
    return JSON.toJSONString(
        List.of(
            databases.map(choice -> choice.source() + choice.description()).orElse(""),
            pattern.text().toUtf8(),
            tables.stream().map(Bytes::toUtf8).toList(),
            trees.stream().map(Bytes::toUtf8).toList()));
  }
}
