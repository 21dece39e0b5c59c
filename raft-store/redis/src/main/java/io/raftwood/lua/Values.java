package io.raftwood.lua;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Lua's values are plain objects: {@code null} for nil, {@link Boolean}, {@link Double}, {@link
 * String} with one character for each byte, {@link LuaTable}, {@link LuaFunction}, {@link
 * Coroutine} and {@link Userdata}.
 */
public final class Values {
  /** The return value of a host function that has no results. */
  public static final Object[] NONE = {};

  private Values() {}

  public static String string(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  public static byte[] bytes(String string) {
    return string.getBytes(StandardCharsets.ISO_8859_1);
  }

  public static boolean isTrue(Object value) {
    return value instanceof Boolean bool ? bool : value != null;
  }

  /** Whether the value is a string, or a number, which converts to one. */
  public static boolean isText(Object value) {
    return value instanceof String || value instanceof Double;
  }

  /** The part that C would see of a string. */
  public static String beforeNul(String string) {
    int nul = string.indexOf(0);
    return nul < 0 ? string : string.substring(0, nul);
  }

  public static String typeName(Object value) {
    if (value == null) {
      return "nil";
    } else if (value instanceof String) {
      return "string";
    } else if (value instanceof Double) {
      return "number";
    } else if (value instanceof LuaTable) {
      return "table";
    } else if (value instanceof Boolean) {
      return "boolean";
    } else if (value instanceof Coroutine) {
      return "thread";
    }
    return value instanceof Userdata ? "userdata" : "function";
  }

  /** The number that a value converts to, or null. */
  public static Double toNumber(Object value, Budget budget) {
    if (value instanceof String text) {
      return budget.parse(text);
    }
    return value instanceof Double number ? number : null;
  }

  /** The string that a value converts to, or null. */
  public static String toText(Object value, Budget budget) {
    if (value instanceof Double number) {
      return budget.format(number, Numbers.DIGITS);
    }
    return value instanceof String text ? text : null;
  }

  /** Equality without metamethods. */
  public static boolean rawEquals(Object left, Object right, Budget budget) {
    if (left instanceof Double a && right instanceof Double b) {
      return a.doubleValue() == b.doubleValue();
    }
    if (left instanceof String a && right instanceof String b) {
      budget.scan(Math.min(a.length(), b.length()));
    }
    return Objects.equals(left, right);
  }
}
