package io.raftwood.cli.backup;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.Plural;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the tables that a restore could not import completely because the backup has them in
 * several kinds. A table's kind is enforced only within a group. Not thread-safe.
 */
final class KindConflicts {
  private static final int TABLES_MAX = 100_000;
  private static final int SHOWN_MAX = 20;

  private final Map<String, Map<RecordKind, Long>> suspects = new TreeMap<>();

  /** A record of {@code kind} in the table that people know as {@code table}. */
  private record InTable(String table, RecordKind kind) {}

  /** Notes the tables in a page of which some records were rejected. */
  void suspect(Bytes page) {
    if (suspects.size() < TABLES_MAX) {
      inTables(page)
          .forEach(one ->
              suspects.computeIfAbsent(one.table(), table -> new EnumMap<>(RecordKind.class)));
    }
  }

  /** Reads the backup again; a line for each of the first tables that have several kinds. */
  List<String> find(BackupReader reader, Manifest manifest) throws IOException {
    for (Manifest.Part part : manifest.parts()) {
      if (part.hasRecords() && !suspects.isEmpty()) {
        reader.read(part, (page, items) -> count(page));
      }
    }
    return suspects.entrySet().stream()
        .filter(table -> table.getValue().size() > 1)
        .limit(SHOWN_MAX)
        .map(table -> "table " + table.getKey() + " has " + describe(table.getValue()))
        .toList();
  }

  private void count(Bytes page) {
    inTables(page)
        .filter(one -> suspects.containsKey(one.table()))
        .forEach(one -> suspects.get(one.table()).merge(one.kind(), 1L, Long::sum));
  }

  private static String describe(Map<RecordKind, Long> counts) {
    return counts.entrySet().stream()
        .map(kind ->
            Plural.of(
                kind.getValue(), kind.getKey().name().toLowerCase(Locale.ROOT).replace('_', ' ')))
        .collect(Collectors.joining(" and "));
  }

  private static Stream<InTable> inTables(Bytes page) {
    return ArchivePage.decodeItems(page).stream()
        .map(DatabaseItem::decode)
        .filter(whole -> !ElementItem.isOne(whole.item()))
        .map(KindConflicts::inTable)
        .filter(one -> one.kind().inTable());
  }

  private static InTable inTable(DatabaseItem whole) {
    RecordId id = RecordItem.decode(whole.item()).id();
    String place = whole.database() == 0 ? "" : " in database " + whole.database();
    return new InTable(id.table().toUtf8() + place, id.kind());
  }
}
