package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.text.Cell;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A line of {@code /watch}: a change, or a mark between changes.
 *
 * @param operation {@code put}, {@code del}, or the name of a mark
 * @param kind the kind of the changed record
 * @param table the record's table, if any
 * @param key empty if all of the table has changed
 * @param value empty if it has none, or none was wanted
 * @param why the reason for the change or mark
 * @param event of a Redis key
 * @param more whether the next change belongs to the same transaction
 */
record WatchedLine(
    String operation,
    String kind,
    Optional<String> table,
    Optional<Bytes> key,
    Optional<Bytes> value,
    Optional<Long> version,
    Optional<Long> ttl,
    Optional<String> why,
    Optional<Event> event,
    boolean more,
    Optional<String> cursor) {
  /** The kind whose values are decimal scores instead of base64. */
  private static final String SCORED = "zset";

  private static final String DELETED = "deleted";

  /** A keyspace event on a Redis key of {@code type} in {@code database}. */
  record Event(String name, String type, long database) {}

  /**
   * Reads a line.
   *
   * @throws JSONException when it has another form
   */
  static WatchedLine parse(String line) {
    JSONObject object = JSON.parseObject(line);
    if (object == null || object.getString("op") == null) {
      throw new JSONException("it has no 'op'");
    }
    String kind = Optional.ofNullable(object.getString("kind")).orElse("");
    Optional<String> value = Optional.ofNullable(object.getString("val"));
    return new WatchedLine(
        object.getString("op"),
        kind,
        Optional.ofNullable(object.getString("tb")),
        Optional.ofNullable(object.getString("key")).map(WatchedLine::decoded),
        value.map(text -> kind.equals(SCORED) ? Bytes.utf8(text) : decoded(text)),
        Optional.ofNullable(object.getLong("ver")),
        Optional.ofNullable(object.getLong("ttl")),
        Optional.ofNullable(object.getString("why"))
            .or(() -> Optional.ofNullable(object.getString("reason"))),
        Optional.ofNullable(object.getString("event"))
            .map(name ->
                new Event(
                    name, String.valueOf(object.getString("type")), object.getLongValue("db"))),
        object.getBooleanValue("more"),
        Optional.ofNullable(object.getString("cursor")));
  }

  private static Bytes decoded(String base64) {
    try {
      return Bytes.wrap(Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      throw new JSONException("a key or value is not base64", e);
    }
  }

  /** Whether this is a change rather than a mark. */
  boolean isChange() {
    return operation.equals("put") || operation.equals("del");
  }

  /** The cells of the JSON output. */
  List<Cell> object() {
    List<Cell> cells = new ArrayList<>();
    cells.add(Cell.word("op", operation));
    if (isChange()) {
      cells.add(Cell.word("kind", kind));
    }
    table.ifPresent(name -> cells.add(Cell.of("table", Bytes.utf8(name))));
    key.ifPresent(name -> cells.add(Cell.of("key", name)));
    if (event.isPresent()) {
      cells.add(Cell.of("db", event.get().database()));
      cells.add(Cell.word("type", event.get().type()));
      cells.add(Cell.word("event", event.get().name()));
    }
    version.ifPresent(number -> cells.add(Cell.of("version", number)));
    ttl.ifPresent(seconds -> cells.add(Cell.of("ttl", seconds)));
    value.ifPresent(bytes -> cells.add(Cell.of("value", bytes)));
    why.ifPresent(word -> cells.add(Cell.word("why", word)));
    if (more) {
      cells.add(Cell.of("more", true));
    }
    cursor.ifPresent(text -> cells.add(Cell.word("cursor", text)));
    return cells;
  }

  /** A change as a row, whose columns are always the same within a watch. */
  List<Cell> row() {
    if (event.isPresent()) {
      return List.of(
          Cell.of("event", Bytes.utf8(event.get().name())),
          Cell.of("type", Bytes.utf8(event.get().type())),
          Cell.of("db", event.get().database()),
          Cell.of("key", key.orElse(Bytes.EMPTY)));
    }
    String what = why.filter(word -> !word.equals(DELETED)).orElse(operation);
    return List.of(
        Cell.of("change", Bytes.utf8(what)),
        Cell.of("kind", Bytes.utf8(kind)),
        Cell.of("table", Bytes.utf8(table.orElse(""))),
        Cell.of("key", key.orElse(Bytes.EMPTY)),
        Cell.of("version", version.orElse(0L)),
        Cell.of("value", value.orElse(Bytes.EMPTY)));
  }
}
