package io.raftwood.cli.transfer.file;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.DatabaseLimits;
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
  private static final String MISSING = "missing";

  private final Optional<DatabaseChoice> databases;
  private final GlobPattern pattern;
  private final Set<Bytes> tables = new TreeSet<>();
  private final Set<Bytes> trees = new TreeSet<>();
  private final Set<Bytes> tablesFound = new HashSet<>();
  private final Set<Bytes> treesFound = new HashSet<>();
  private boolean databaseFound;
  private boolean keyFound;

  /** What the places lack that an earlier run has read. */
  private Optional<List<String>> missingBefore = Optional.empty();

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

  /** Whether {@code target} gets a whole database of the file. */
  boolean fills(int target) {
    return isEverything()
        || whole().filter(choice -> choice.all() || choice.target() == target).isPresent();
  }

  /** The databases, if it takes all their keys. */
  private Optional<DatabaseChoice> whole() {
    return databases.filter(choice -> pattern.text().toUtf8().equals("*"));
  }

  /** The item in its target database, if it is selected. */
  Optional<ImportItem> select(ImportItem item) {
    if (isEverything()) {
      return Optional.of(item);
    }
    return switch (item) {
      case ImportItem.OfKey key -> selectKey(key);
      case ImportItem.SizeLimit(var limit) ->
          whole()
              .filter(choice -> choice.includes(limit.database()))
              .map(choice ->
                  choice.all()
                      ? item
                      : new ImportItem.SizeLimit(
                          new DatabaseLimits.Limit(
                              choice.target(), limit.bytes(), limit.policy())));
      // All databases share the libraries.
      case ImportItem.LibraryText _ -> whole().filter(DatabaseChoice::all).map(all -> item);
      case ImportItem.TableRecord(var record) ->
          Optional.of(item).filter(one -> find(record.id().table(), tables, tablesFound));
      case ImportItem.OfTree part ->
          Optional.of(item).filter(one -> find(part.tree(), trees, treesFound));
      case ImportItem.Boundary _ -> Optional.empty();
    };
  }

  private Optional<ImportItem> selectKey(ImportItem.OfKey key) {
    Optional<DatabaseChoice> included = databases.filter(choice -> choice.includes(key.database()));
    Optional<ImportItem> selected =
        included
            .filter(choice -> pattern.matches(key.name()))
            .map(choice -> choice.all() ? key : key.in(choice.target()));
    databaseFound |= included.isPresent();
    keyFound |= selected.isPresent();
    return selected;
  }

  private static boolean find(Bytes name, Set<Bytes> wanted, Set<Bytes> found) {
    if (wanted.contains(name)) {
      found.add(name);
    }
    return found.contains(name);
  }

  /** The pattern, if it is known to have matched no key. That is an answer, and not a gap. */
  Optional<String> unmatchedPattern() {
    boolean unmatched =
        databases.isPresent() && whole().isEmpty() && !keyFound && missingBefore.isEmpty();
    return unmatched ? Optional.of(pattern.text().toUtf8()) : Optional.empty();
  }

  /** Adds to a checkpoint what a resumed run needs for {@link #missing}. */
  void keepIn(JSONObject checkpoint) {
    checkpoint.put(MISSING, missing());
  }

  void goOn(JSONObject checkpoint) {
    missingBefore =
        Optional.of(
            checkpoint.containsKey(MISSING)
                ? checkpoint.getList(MISSING, String.class)
                : List.of());
  }

  /** The database, tables and trees that are named, but were not among the items so far. */
  List<String> missing() {
    List<String> missing = new ArrayList<>();
    databases
        .filter(choice -> !choice.all() && !databaseFound)
        .ifPresent(choice -> missing.add("key in database " + choice.source()));
    tables.stream()
        .filter(name -> !tablesFound.contains(name))
        .forEach(name -> missing.add("table " + name.toUtf8()));
    trees.stream()
        .filter(name -> !treesFound.contains(name))
        .forEach(name -> missing.add("tree " + name.toUtf8()));
    missingBefore.ifPresent(missing::retainAll);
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
