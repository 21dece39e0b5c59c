package io.raftwood.cli.transfer.file;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.cli.transfer.source.SourceOptions;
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

  /** The databases whose keys are selected. */
  private final Optional<DatabaseChoice> databases;

  /** What {@code --database} names. Without it, tables and trees are those of database 0. */
  private final Optional<DatabaseChoice> named;

  /** Whether all of {@link #named} is selected. */
  private final boolean entire;

  private final Set<String> warnings = new TreeSet<>();
  private final GlobPattern pattern;
  private final Set<Bytes> tables = new TreeSet<>();
  private final Set<Bytes> trees = new TreeSet<>();
  private final Set<Bytes> tablesFound = new HashSet<>();
  private final Set<Bytes> treesFound = new HashSet<>();
  private boolean databaseFound;
  private boolean keyFound;

  /** What the places lack that an earlier run has read. */
  private Optional<List<String>> missingBefore = Optional.empty();

  /**
   * Selects the union of the keys, tables and trees. If none is given, that is all of the database
   * that is {@code named}, or else everything.
   */
  ImportSelection(
      SourceOptions from, Optional<DatabaseChoice> named, List<String> tables, List<String> trees) {
    this.named = named;
    this.entire = named.isPresent() && !from.hasPattern() && tables.isEmpty() && trees.isEmpty();
    this.databases =
        named.isEmpty() ? from.selectedDatabases() : named.filter(_ -> entire || from.hasPattern());
    this.pattern = new GlobPattern(Bytes.utf8(from.pattern()));

    tables.forEach(name -> this.tables.add(Bytes.utf8(name)));
    trees.forEach(name -> this.trees.add(Bytes.utf8(name)));
  }

  boolean isEverything() {
    return databases.isEmpty() && tables.isEmpty() && trees.isEmpty();
  }

  /**
   * Whether database 0 gets nothing that must keep Redis' clients from flushing it. A whole other
   * database may be that of an HTTP application, and no file tells.
   */
  boolean isRedisAlone(ImportFile file) {
    return source() == 0
        && (file.isRedisAlone()
            || tables.isEmpty() && databases.filter(choice -> !choice.includes(0)).isPresent());
  }

  /** The database whose tables and trees can be selected. */
  private int source() {
    return named.map(DatabaseChoice::source).orElse(0);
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
      case ImportItem.SizeLimit(var limit) -> selectLimit(limit);

      // All databases share the libraries.
      case ImportItem.LibraryText _ -> whole().filter(DatabaseChoice::all).map(all -> item);
      case ImportItem.TableRecord record ->
          selectNamed(record, record.item().id().table(), tables, tablesFound);
      case ImportItem.OfTree part -> selectNamed(part, part.tree(), trees, treesFound);

      case ImportItem.Boundary _ -> Optional.empty();
    };
  }

  private Optional<ImportItem> selectLimit(DatabaseLimits.Limit limit) {
    Optional<Integer> target =
        whole()
            .filter(choice -> choice.includes(limit.database()))
            .map(choice -> choice.all() ? limit.database() : choice.target());
    // Where tables and trees begin to count, the same limit could evict the application's keys.
    if (named.isPresent() && target.filter(to -> (to == 0) != (source() == 0)).isPresent()) {
      warnings.add(
          limit.label() + " stays behind: only outside database 0 do tables and trees count");
      return Optional.empty();
    }
    return target.map(to ->
        new ImportItem.SizeLimit(new DatabaseLimits.Limit(to, limit.bytes(), limit.policy())));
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

  private Optional<ImportItem> selectNamed(
      ImportItem.OfDatabase part, Bytes name, Set<Bytes> wanted, Set<Bytes> found) {
    int database = part.database();
    if (database != source()) {
      if (named.isEmpty() && whole().filter(choice -> choice.includes(database)).isPresent()) {
        warnings.add(
            "database " + database + " also has tables or trees, which --database imports");
      }
      return Optional.empty();
    }
    databaseFound |= entire;
    if (wanted.contains(name)) {
      found.add(name);
    } else if (!entire) {
      return Optional.empty();
    }
    return Optional.of(part.in(named.map(DatabaseChoice::target).orElse(0)));
  }

  /** What people may not expect of the items so far. These are answers, and not gaps. */
  List<String> warnings(String file) {
    List<String> all = new ArrayList<>(warnings);
    if (databases.isPresent() && whole().isEmpty() && !keyFound && missingBefore.isEmpty()) {
      all.add(file + " has no key that matches " + pattern.text().toUtf8());
    }
    return all;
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
        .ifPresent(
            choice -> missing.add((entire ? "data" : "key") + " in database " + choice.source()));
    String place = source() == 0 ? "" : " in database " + source();
    tables.stream()
        .filter(name -> !tablesFound.contains(name))
        .forEach(name -> missing.add("table " + name.toUtf8() + place));
    trees.stream()
        .filter(name -> !treesFound.contains(name))
        .forEach(name -> missing.add("tree " + name.toUtf8() + place));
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
                trees.stream().map(Bytes::toUtf8).toList()))
        + named
            .map(choice -> (entire ? " all of " : " in ") + choice.source() + choice.description())
            .orElse("");
  }
}
