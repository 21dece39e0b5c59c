package io.raftwood.it.transfer;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.zip.Deflater;

/**
 * The records and exports of one node of {@link FakeHustdb}. Names are text with a char for each
 * byte.
 */
final class FakeNode {
  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  final Map<Name, Stored> records = new LinkedHashMap<>();

  /** Whether its exports are empty, as on a full disk. */
  boolean exportsFail;

  long pages;
  private final int files;
  private final LongSupplier seconds;
  private List<JSONObject> export = List.of();
  private int exportedFile = -1;
  private long puts;
  private long deletes;

  /** {@code type} is one of {@code K H S Z}. */
  record Name(char type, String table, String key) {}

  /** {@code expiry} is 0 for "never". */
  record Stored(String value, long version, long expiry, boolean deflated) {}

  record Reply(int status, Map<String, Object> headers, String body) {
    static Reply of(int status, long version, String body) {
      return new Reply(status, Map.of("Version", version), body);
    }

    static Reply of(int status, Object body) {
      return new Reply(status, Map.of(), body.toString());
    }
  }

  FakeNode(int files, LongSupplier seconds) {
    this.files = files;
    this.seconds = seconds;
  }

  Reply serve(String call, Map<String, String> query, String body) {
    return switch (call) {
      case "file_count" -> Reply.of(200, files);
      case "task_status" -> Reply.of(200, query.get("token").equals("7") ? 2 : 3);
      case "export" -> export(Integer.parseInt(query.get("file")));
      case "keys" -> page(query);
      case "stat_all" -> statistics();
      case "info" -> counters();
      default -> serveRecord(call, query, body);
    };
  }

  private Reply serveRecord(String call, Map<String, String> query, String body) {
    char type = FakeHustdb.typeOf(call);
    String key = type == 'K' || type == 'H' ? FakeHustdb.decoded(query.get("key")) : body;
    Name name = new Name(type, query.getOrDefault("tb", ""), key);
    boolean writes = call.matches("put|hset|.add");
    char present =
        records.keySet().stream()
            .filter(one -> type != 'K' && one.table.equals(name.table))
            .map(Name::type)
            .findFirst()
            .orElse(' ');
    if (type != 'K' && present != type && (present != ' ' || !writes)) {
      return Reply.of(412, 0, "");
    }
    return writes
        ? write(
            name,
            type == 'Z' ? query.get("score") : body,
            Long.parseLong(query.getOrDefault("ttl", "0")))
        : readOrDelete(call, name);
  }

  private Reply readOrDelete(String call, Name name) {
    Stored found = records.get(name);
    if (found == null) {
      return Reply.of(404, 0, "");
    }
    boolean reads = call.matches("h?get|zscore");
    boolean expired = reads && found.expiry != 0 && found.expiry <= seconds.getAsLong();
    if (call.matches("h?del|.rem") || expired && name.type != 'Z') {
      records.remove(name);
      deletes++;
    }
    return Reply.of(expired ? 404 : 200, found.version, reads && !expired ? found.value : "");
  }

  private Reply write(Name name, String value, long ttl) {
    if (value.isEmpty()) {
      return Reply.of(400, 0, "");
    }
    Stored old = records.getOrDefault(name, new Stored("", 0, 0, false));
    if (name.type == 'Z' && old.value.equals(value)) {
      return Reply.of(200, old.version, "");
    }
    puts++;
    boolean deflated = value.length() > 1024;
    records.put(
        name,
        new Stored(
            deflated ? deflated(value) : value,
            old.version + 1,
            ttl == 0 ? 0 : seconds.getAsLong() + ttl,
            deflated));
    return Reply.of(200, old.version + 1, "");
  }

  private static String deflated(String value) {
    try (Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, /* nowrap= */ true)) {
      deflater.setInput(value.getBytes(StandardCharsets.ISO_8859_1));
      deflater.finish();
      byte[] out = new byte[value.length() + 100];
      return new String(out, 0, deflater.deflate(out), StandardCharsets.ISO_8859_1);
    }
  }

  private Reply export(int file) {
    exportedFile = file;
    export =
        records.entrySet().stream()
            .filter(
                one -> !exportsFail && Math.floorMod(one.getKey().key.hashCode(), files) == file)
            .map(one -> listed(one.getKey(), one.getValue()))
            .toList();
    return Reply.of(200, 7);
  }

  private static JSONObject listed(Name name, Stored stored) {
    JSONObject record = JSONObject.of("key", base64(name.key), "ver", (int) stored.version);
    if (name.type != 'S') {
      record.put("val", name.type == 'Z' ? stored.value : base64(stored.value));
    }
    if (stored.deflated) {
      record.put("gz", 1);
    }
    return name.type == 'K'
        ? record
        : record.fluentPut("tb", name.table).fluentPut("ty", "" + name.type);
  }

  private static String base64(String bytes) {
    return BASE64.encodeToString(bytes.getBytes(StandardCharsets.ISO_8859_1));
  }

  private Reply page(Map<String, String> query) {
    int offset = Integer.parseInt(query.get("offset"));
    if (Integer.parseInt(query.get("file")) != exportedFile || offset >= export.size()) {
      return Reply.of(500, "");
    }
    pages++;
    int end = Math.min(export.size(), offset + Integer.parseInt(query.get("size")));
    return new Reply(
        200, Map.of("TotalCount", export.size()), JSON.toJSONString(export.subList(offset, end)));
  }

  private Reply statistics() {
    Map<String, Long> counts = new TreeMap<>(Map.of("", 0L));
    records.keySet().forEach(name -> counts.merge(name.table, 1L, Long::sum));
    JSONArray all = new JSONArray();
    counts.forEach((table, count) ->
        all.add(
            table.isEmpty()
                ? JSONObject.of("TOTALIZE", JSONObject.of("KVPAIR", JSONObject.of("count", count)))
                : JSONObject.of("table", table, "count", count)));
    return Reply.of(200, all);
  }

  /** Reading them resets them. */
  private Reply counters() {
    JSONObject all = new JSONObject();
    Map.of("put_ok", puts, "del_ok", deletes, "binlog_put_ok", 0L, "binlog_del_ok", 0L)
        .forEach((name, total) -> all.put("0|" + name, JSONObject.of("total", total)));
    puts = 0;
    deletes = 0;
    return Reply.of(200, JSONObject.of("md5db", all));
  }
}
