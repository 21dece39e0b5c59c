package io.raftwood.json;

import io.raftwood.bytes.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A member of a JSON object.
 *
 * @param kind of its value
 * @param utf8 the characters of a string; any other value as it is written
 */
public record JsonMember(String name, Kind kind, Bytes utf8) {
  /** The type of a value. */
  public enum Kind {
    /** Characters in double quotes. */
    STRING,
    /** A number, whose text is all that is known of it: {@code 1e2} stays {@code 1e2}. */
    NUMBER,
    /** {@code true} or {@code false}. */
    BOOLEAN,
    /** {@code null}. */
    NULL,
    /** An array or object. */
    NESTED
  }

  public JsonMember(String name, Kind kind, String text) {
    this(name, kind, Bytes.utf8(text));
  }

  /** The value as characters. */
  public String text() {
    return utf8.toUtf8();
  }

  /**
   * The members by their names.
   *
   * @throws MalformedJsonException if two have the same name
   */
  public static Map<String, JsonMember> byName(List<JsonMember> members) {
    Map<String, JsonMember> all = new LinkedHashMap<>();
    for (JsonMember member : members) {
      if (all.put(member.name, member) != null) {
        throw new MalformedJsonException("a member is given more than once");
      }
    }
    return all;
  }
}
