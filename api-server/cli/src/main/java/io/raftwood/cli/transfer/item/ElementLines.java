package io.raftwood.cli.transfer.item;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.json.JsonWriter;
import io.raftwood.json.MalformedJsonException;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ScoreValue;
import java.util.regex.Pattern;

/** The export lines of Redis objects' elements; see {@link ItemLines}. Pure functions. */
final class ElementLines {
  /** {@code kind} of an element. */
  static final String ELEMENT = "element";

  /** The member with the expiry of a hash's field. */
  static final String FIELD_EXPIRES = "fieldExpires";

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]+)?");

  private ElementLines() {}

  static String of(int database, ElementItem item) {
    return switch (item.type()) {
      case HASH, BLOOM -> named(database, item).put("value", item.value()).toString();
      case SET -> named(database, item).toString();
      case SORTED_SET ->
          named(database, item).literal("score", text(ScoreValue.score(item.value()))).toString();
      case LIST -> indexed(database, item).put("value", item.value()).toString();
      case JSON -> withMetadata(begin(database, item), item).put("value", item.value()).toString();
      case STREAM -> StreamLines.of(database, item);
    };
  }

  private static JsonWriter named(int database, ElementItem item) {
    return withMetadata(begin(database, item).put("element", item.element()), item);
  }

  private static JsonWriter indexed(int database, ElementItem item) {
    return withMetadata(begin(database, item).put("index", ListIndex.index(item.element())), item);
  }

  private static JsonWriter begin(int database, ElementItem item) {
    JsonWriter line = ItemLines.begin(ELEMENT, database);
    return line.put("type", item.type().token()).put("key", item.object());
  }

  private static JsonWriter withMetadata(JsonWriter line, ElementItem item) {
    line.put("revision", item.modRevision());
    if (item.expiryMillis() != 0) {
      line.put("expires", item.expiryMillis());
    }
    if (item.fieldExpiryMillis() != 0) {
      line.put(FIELD_EXPIRES, item.fieldExpiryMillis());
    }
    return line;
  }

  /** Writes infinities as strings, since JSON has no numbers for them. */
  private static String text(double score) {
    if (Double.isInfinite(score)) {
      return score > 0 ? "\"inf\"" : "\"-inf\"";
    }
    return Double.toString(score);
  }

  /** Parses a score into an element's value. */
  static Bytes score(String text) {
    switch (text) {
      case "inf":
        return ScoreValue.of(Double.POSITIVE_INFINITY);
      case "-inf":
        return ScoreValue.of(Double.NEGATIVE_INFINITY);
      default:
        if (!NUMBER.matcher(text).matches() || Double.isInfinite(Double.parseDouble(text))) {
          throw new MalformedJsonException(
              "score " + PrintableBytes.escaped(text) + " is not a number");
        }
        return ScoreValue.of(Double.parseDouble(text));
    }
  }
}
