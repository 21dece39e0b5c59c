package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.redis.json.JsonValue.Kind;
import java.util.Iterator;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Compares values by what they mean, and not by how they are written. */
public final class JsonOrder {
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private JsonOrder() {}

  /** Below 0 if {@code one} comes first; empty unless both are numbers or both are strings. */
  static OptionalInt compare(JsonValue one, JsonValue other) {
    if (one.kind() == Kind.STRING && other.kind() == Kind.STRING) {
      return OptionalInt.of(one.string().compareTo(other.string()));
    }
    if (one.kind() != Kind.NUMBER || other.kind() != Kind.NUMBER) {
      return OptionalInt.empty();
    }
    OptionalLong left = one.integer();
    OptionalLong right = other.integer();
    // Adding 0 makes -0 equal to 0.
    return OptionalInt.of(
        left.isPresent() && right.isPresent()
            ? Long.compare(left.getAsLong(), right.getAsLong())
            : Double.compare(one.number() + 0.0, other.number() + 0.0));
  }

  /**
   * Whether both are equal, whatever the order of members.
   *
   * @param byType whether an integer differs from every other kind of number
   */
  public static boolean areEqual(JsonValue one, JsonValue other, boolean byType) {
    return one.kind() == other.kind()
        && switch (one.kind()) {
          case NULL -> true;
          case BOOLEAN -> one.isTrue() == other.isTrue();
          case STRING -> haveEqualTexts(one, other);
          case NUMBER ->
              (!byType || one.integer().isPresent() == other.integer().isPresent())
                  && compare(one, other).orElseThrow() == 0;
          case ARRAY -> haveEqualElements(one, other, byType);
          case OBJECT -> haveEqualMembers(one, other, byType);
        };
  }

  /** The text of a literal is not copied, and so not paid for by that. */
  private static boolean haveEqualTexts(JsonValue one, JsonValue other) {
    int length = one.end() - one.start;
    if (length != other.end() - other.start) {
      return false;
    }
    one.steps.accept(length / Long.BYTES);
    return one.text().equals(other.text());
  }

  private static boolean haveEqualElements(JsonValue one, JsonValue other, boolean byType) {
    Iterator<JsonValue> others = other.iterator();
    for (JsonValue element : one) {
      if (!others.hasNext() || !areEqual(element, others.next(), byType)) {
        return false;
      }
    }
    return !others.hasNext();
  }

  private static boolean haveEqualMembers(JsonValue one, JsonValue other, boolean byType) {
    for (JsonValue member : one) {
      if (other
          .member(member.quotedName())
          .filter(twin -> areEqual(member, twin, byType))
          .isEmpty()) {
        return false;
      }
    }
    return one.size() == other.size();
  }

  /** A hash that is the same for equal values, as on a server that respells numbers. */
  public static long digest(JsonValue value) {
    long digest = value.text[value.start];
    if (value.kind() == Kind.NUMBER) {
      return value.integer().orElseGet(() -> Double.doubleToLongBits(value.number() + 0.0));
    }
    if (!value.isContainer()) {
      return ObjectKeys.hash(value.text(), 0);
    }
    for (JsonValue child : value) {
      digest =
          value.kind() == Kind.OBJECT
              ? digest + ObjectKeys.hash(child.quotedName(), digest(child))
              : ObjectKeys.hash(Bytes.EMPTY, digest * GOLDEN_RATIO + digest(child));
    }
    return digest;
  }
}
