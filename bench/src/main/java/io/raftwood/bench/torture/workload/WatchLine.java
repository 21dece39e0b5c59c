package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.torture.check.WatchedChange;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * One parsed line of a {@code /watch} response.
 *
 * @param synced whether the initial state has been sent completely
 * @param gone why the response ends
 * @param cursor the position after this line
 */
record WatchLine(
    List<WatchedChange> changes, boolean synced, Optional<String> gone, Optional<String> cursor) {
  /** The response formats. */
  enum Format {
    /** A line of JSON for each change. */
    LINES("application/x-ndjson", ""),
    /** Server-sent events, as browsers read them. */
    EVENTS("text/event-stream", ""),
    /** One response when something has changed. */
    LIST("application/json", "&wait=1s");

    private final String accept;
    private final String parameters;

    Format(String accept, String parameters) {
      this.accept = accept;
      this.parameters = parameters;
    }

    /** The {@code Accept} header that selects this format. */
    String accept() {
      return accept;
    }

    /** The query parameters that this format needs. */
    String parameters() {
      return parameters;
    }
  }

  private static final String DATA = "data:";

  /**
   * Parses a line; empty if it has no content.
   *
   * @throws JSONException when it has another form
   */
  static Optional<WatchLine> parse(Format form, String line) {
    String text = line;
    if (form == Format.EVENTS) {
      if (!line.startsWith(DATA)) {
        return Optional.empty();
      }
      text = line.substring(DATA.length());
    }
    if (text.isBlank()) {
      return Optional.empty();
    }
    JSONObject object = JSON.parseObject(text);
    Optional<String> cursor = Optional.ofNullable(object.getString("cursor"));
    List<JSONObject> lines =
        form == Format.LIST ? objects(object.getJSONArray("changes")) : List.of(object);
    return Optional.of(
        new WatchLine(
            lines.stream().filter(one -> one.containsKey("kind")).map(WatchLine::change).toList(),
            lines.stream().anyMatch(one -> "synced".equals(one.getString("op"))),
            lines.stream()
                .filter(one -> "gone".equals(one.getString("op")))
                .map(one -> one.getString("reason"))
                .findFirst(),
            cursor));
  }

  private static List<JSONObject> objects(JSONArray changes) {
    return changes.toList(JSONObject.class);
  }

  private static WatchedChange change(JSONObject line) {
    String why = line.getString("why");
    String operation = why == null || why.equals("deleted") ? line.getString("op") : why;
    String kind = line.getString("kind");
    String table = line.getString("tb") == null ? "" : line.getString("tb");
    String value = line.getString("val");
    return new WatchedChange(
        operation
            + " "
            + kind
            + " "
            + table
            + "/"
            + decoded(line.getString("key"))
            + (value == null ? "" : "=" + (kind.equals("zset") ? value : decoded(value))),
        line.getLongValue("ver"));
  }

  private static String decoded(String base64) {
    return base64 == null
        ? ""
        : new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
  }
}
