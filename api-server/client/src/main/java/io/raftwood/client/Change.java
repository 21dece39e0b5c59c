package io.raftwood.client;

import com.alibaba.fastjson2.JSONObject;
import java.util.Optional;

/**
 * An event of a {@link Watch}.
 *
 * @param type what has happened
 * @param key empty unless the type is {@code PUT} or {@code DELETE}
 * @param value that of a {@code PUT}. A set's member has none, and one above 64 KiB is missing if
 *     it has changed again, in which case a later event follows
 * @param more whether the next event belongs to the same transaction
 * @param cursor where {@link Watch#after} resumes
 */
public record Change(Type type, byte[] key, Optional<byte[]> value, boolean more, String cursor) {
  /** The kinds of events. */
  public enum Type {
    /** A record or an entry was written. */
    PUT,
    /** It was deleted or evicted, or has expired. */
    DELETE,
    /** The state that {@link Watch#fromStart} begins with is complete. */
    SYNCED,
    /** The tree was dropped with all its entries. */
    DROPPED,
    /** The tree was restored from a backup: read it again. */
    RESTORED
  }

  /** The key as UTF-8. */
  public String keyText() {
    return Call.text(key);
  }

  /** The value as UTF-8. */
  public Optional<String> text() {
    return value.map(Call::text);
  }

  /** The event in a line of {@code /watch}; empty if that only tells of progress. */
  static Optional<Change> of(JSONObject line) {
    boolean named = line.containsKey("key");
    Type type =
        switch (line.getString("op")) {
          case "put" -> named ? Type.PUT : Type.RESTORED;
          case "del" -> named ? Type.DELETE : Type.DROPPED;
          case "synced" -> Type.SYNCED;
          case "gone" -> throw new CursorGoneException("gone:" + line.getString("reason"));
          default -> null;
        };
    boolean score = "zset".equals(line.getString("kind"));
    return Optional.ofNullable(type)
        .map(known ->
            new Change(
                known,
                named ? Table.decoded(line.getString("key"), false) : new byte[0],
                Optional.ofNullable(line.getString("val"))
                    .map(value -> Table.decoded(value, score)),
                line.getBooleanValue("more"),
                line.getString("cursor")));
  }
}
