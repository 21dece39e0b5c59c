package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.json.JsonWriter;
import io.raftwood.kv.KvResult.TableStats;
import io.raftwood.kv.KvResult.Totals;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.RecordKind;
import java.util.List;

/** Statistics as the original writes them: members in this order, and sizes of hashes only. */
final class StatsJson {
  private StatsJson() {}

  /** The response of {@code stat} without {@code tb}. */
  static Bytes of(Totals totals) {
    return Bytes.utf8(json(totals).toString());
  }

  /** The response of {@code stat} with {@code tb}. */
  static Bytes of(TableStats table) {
    return Bytes.utf8(json(table).toString());
  }

  /** The response of {@code stat_all}. */
  static Bytes of(Totals totals, List<TableStats> tables) {
    StringBuilder json = new StringBuilder("[").append(json(totals));
    tables.forEach(table -> json.append(',').append(json(table)));
    return Bytes.utf8(json.append(']').toString());
  }

  private static JsonWriter json(Totals totals) {
    JsonWriter kinds =
        new JsonWriter()
            .put("KVPAIR", sized(new JsonWriter(), totals.keys()))
            .put("HASHTABLE", sized(new JsonWriter(), totals.hashes()));
    return new JsonWriter().put("TOTALIZE", kinds);
  }

  private static JsonWriter json(TableStats table) {
    JsonWriter json = new JsonWriter().put("table", table.table().toUtf8());
    json.put("type", String.valueOf(table.kind().letter()));
    return table.kind() == RecordKind.HASH_FIELD
        ? sized(json, table.figures())
        : json.put("count", table.figures().count());
  }

  private static JsonWriter sized(JsonWriter json, KvStats figures) {
    json.put("count", figures.count()).put("size", figures.size());
    return json.put("capacity", figures.capacity());
  }
}
