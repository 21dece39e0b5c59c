package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.level.Feature;
import io.raftwood.redis.json.JsonValue.Kind;
import java.util.Iterator;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Compares values by what they mean, and not by how they are written, at a feature level. */
public record JsonOrder(int level) {
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  /** Whether the {@code operator} of a filter, other than {@code !=}, holds for two values. */
  boolean holds(JsonValue one, String operator, JsonValue other) {
    return switch (operator) {
      case "==" -> areEqual(one, other, false);
      case "<" -> compare(one, other).orElse(0) < 0;
      case ">" -> compare(one, other).orElse(0) > 0;
      default ->
          !(isExact() && one.isContainer())
              && (holds(one, operator.substring(0, 1), other) || areEqual(one, other, false));
    };
  }

  private boolean isExact() {
    return Feature.EXACT_JSON.isEnabledAt(level);
  }

  /** Below 0 if {@code one} comes first; empty unless both are of one kind that has an order. */
  private OptionalInt compare(JsonValue one, JsonValue other) {
    if (one.kind() != other.kind()) {
      return OptionalInt.empty();
    }
    return switch (one.kind()) {
      case STRING -> OptionalInt.of(one.string().compareTo(other.string()));
      case NUMBER -> OptionalInt.of(compareNumbers(one, other));
      case BOOLEAN ->
          isExact()
              ? OptionalInt.of(Boolean.compare(one.isTrue(), other.isTrue()))
              : OptionalInt.empty();
      case NULL, ARRAY, OBJECT -> OptionalInt.empty();
    };
  }

  private int compareNumbers(JsonValue one, JsonValue other) {
    OptionalLong left = one.integer();
    OptionalLong right = other.integer();
    if (left.isPresent() && right.isPresent()) {
      return Long.compare(left.getAsLong(), right.getAsLong());
    }
    // Adding 0 makes -0 equal to 0.
    int order = Double.compare(one.number() + 0.0, other.number() + 0.0);
    // Large integers that differ can have the same double.
    return order == 0 && isExact()
        ? one.whole().flatMap(first -> other.whole().map(first::compareTo)).orElse(0)
        : order;
  }

  /**
   * Whether both are equal, whatever the order of members.
   *
   * @param byType whether an integer differs from every other kind of number
   */
  public boolean areEqual(JsonValue one, JsonValue other, boolean byType) {
    return one.kind() == other.kind()
        && switch (one.kind()) {
          case NULL -> true;
          case BOOLEAN -> one.isTrue() == other.isTrue();
          case STRING -> haveEqualTexts(one, other);
          case NUMBER ->
              (!byType || one.isInteger(level) == other.isInteger(level))
                  && compareNumbers(one, other) == 0;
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

  private boolean haveEqualElements(JsonValue one, JsonValue other, boolean byType) {
    Iterator<JsonValue> others = other.iterator();
    for (JsonValue element : one) {
      if (!others.hasNext() || !areEqual(element, others.next(), byType)) {
        return false;
      }
    }
    return !others.hasNext();
  }

  private boolean haveEqualMembers(JsonValue one, JsonValue other, boolean byType) {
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
      return value
          .integer()
          .orElseGet(() ->
              value
                  .whole()
                  .filter(JsonValue::isUnsigned)
                  .map(unsigned -> unsigned.longValue() * GOLDEN_RATIO)
                  .orElseGet(() -> Double.doubleToLongBits(value.number() + 0.0)));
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
