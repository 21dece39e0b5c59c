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
 * What a line of a node's answer to {@code /watch} says.
 *
 * @param changes in their order
 * @param synced whether all that was there has been sent
 * @param gone why the answer ends
 * @param cursor behind all of it
 */
record WatchLine(
    List<WatchedChange> changes, boolean synced, Optional<String> gone, Optional<String> cursor) {
  /** The forms in which a node answers. */
  enum Format {
    /** A line of JSON for each change. */
    LINES("application/x-ndjson", ""),
    /** Server-sent events, as browsers read them. */
    EVENTS("text/event-stream", ""),
    /** One answer when something has changed. */
    LIST("application/json", "&wait=1s");

    private final String accept;
    private final String parameters;

    Format(String accept, String parameters) {
      this.accept = accept;
      this.parameters = parameters;
    }

    /** The header {@code Accept} that asks for it. */
    String accept() {
      return accept;
    }

    /** What else asks for it. */
    String parameters() {
      return parameters;
    }
  }

  private static final String DATA = "data:";

  /**
   * Reads a line; empty if it says nothing.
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
