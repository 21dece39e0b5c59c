package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.config.Units;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** A response of {@code /admin/top} or {@code /admin/sizes} as tables. */
record TopReport(JSONObject response) {
  String requests() {
    return String.join(
        "\n",
        costs("nodes", TopReport::name, "NODE"),
        costs("apis", TopReport::name, "API"),
        costs("databases", row -> row.getString("database"), "DATABASE"),
        costs("users", row -> name(row).isEmpty() ? "-" : name(row), "USER"),
        costs("keys", row -> "%-5s  %s".formatted(place(row), name(row)), "IN     KEY"));
  }

  private String costs(String list, Function<JSONObject, String> subject, String title) {
    double seconds = response.getDoubleValue("seconds");
    double all =
        Math.max(1, rows("apis").stream().mapToLong(api -> api.getLongValue("requests")).sum());
    // Wide enough for any figure, so that the columns of all tables line up.
    String line = "%10s %7s %11s %11s %12s  %s\n";
    StringBuilder text =
        new StringBuilder(line.formatted("REQUESTS/S", "SHARE", "IN/S", "OUT/S", "TIME/S", title));
    for (JSONObject row : rows(list)) {
      text.append(
          line.formatted(
              decimal(row.getDoubleValue("requests") / seconds),
              decimal(100 * row.getDoubleValue("requests") / all) + "%",
              Units.roundBytes(Math.round(row.getDoubleValue("bytesIn") / seconds)),
              Units.roundBytes(Math.round(row.getDoubleValue("bytesOut") / seconds)),
              decimal(row.getDoubleValue("micros") / 1000 / seconds) + " ms",
              subject.apply(row)));
    }
    return text.toString();
  }

  private static String place(JSONObject key) {
    return key.getString("kind").equals("key")
        ? "db " + key.get("database")
        : key.getString("kind");
  }

  /** The result of a scan under {@code prefix}. */
  String sizes(Bytes prefix) {
    TextTable prefixes = new TextTable("SIZE", "SHARE", "KEYS", "DB", "PREFIX");
    for (JSONObject row : rows("prefixes")) {
      prefixes.add(
          size(row),
          share(row),
          row.get("keys"),
          row.get("database"),
          bytes(row).equals(prefix) ? "(no separator)" : name(row));
    }
    TextTable keys = new TextTable("SIZE", "SHARE", "DB", "KEY");
    rows("largest").forEach(row -> keys.add(size(row), share(row), row.get("database"), name(row)));
    return prefixes + "\n" + keys + "\n" + total();
  }

  /** What a scan has found so far. */
  String total() {
    long unmeasured = response.getLongValue("unmeasured");
    return "keys: "
        + response.get("keys")
        + ", size: "
        + size(response)
        + (unmeasured > 0 ? ", too large to measure: " + unmeasured : "")
        + (response.getBooleanValue("pruned") ? "; the figures of prefixes are lower bounds" : "");
  }

  private List<JSONObject> rows(String list) {
    return response.getList(list, JSONObject.class);
  }

  private String share(JSONObject row) {
    return decimal(
            100 * row.getDoubleValue("bytes") / Math.max(1, response.getDoubleValue("bytes")))
        + "%";
  }

  private static String size(JSONObject row) {
    return Units.roundBytes(row.getLongValue("bytes"));
  }

  private static String decimal(double number) {
    return String.format(Locale.ROOT, "%.1f", number);
  }

  private static String name(JSONObject row) {
    return PrintableBytes.escaped(bytes(row)) + (row.getBooleanValue("cut") ? "..." : "");
  }

  private static Bytes bytes(JSONObject row) {
    return row.containsKey("name")
        ? Bytes.utf8(row.getString("name"))
        : Bytes.wrap(Base64.getDecoder().decode(row.getString("nameBase64")));
  }
}
