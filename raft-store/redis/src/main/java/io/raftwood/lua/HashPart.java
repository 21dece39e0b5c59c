package io.raftwood.lua;

import java.util.HashMap;
import java.util.Map;

/**
 * The entries of a table that are not in its array, in the order of insertion. The capacity is
 * fixed. A removed entry keeps its key and position, so that a traversal can go on from it.
 */
final class HashPart {
  static final HashPart EMPTY = new HashPart(0);

  private static final int LARGEST_WITHOUT_INDEX = 8;

  private final Object[] keys;
  private final Object[] values;

  // A HashMap stays logarithmic under colliding keys only if they are comparable with each other,
  // so strings and numbers, whose hash codes a script can choose, each have their own. None is ever
  // iterated.
  private final Map<Object, Integer> stringPositions;
  private final Map<Object, Integer> numberPositions;
  private final Map<Object, Integer> otherPositions;

  private int size;

  HashPart(int capacity) {
    keys = new Object[capacity];
    values = new Object[capacity];
    stringPositions = capacity > LARGEST_WITHOUT_INDEX ? new HashMap<>() : null;
    numberPositions = capacity > LARGEST_WITHOUT_INDEX ? new HashMap<>() : null;
    otherPositions = capacity > LARGEST_WITHOUT_INDEX ? new HashMap<>() : null;
  }

  int capacity() {
    return keys.length;
  }

  /** A lookup in a large part misses the processor's caches, so it has a price of its own. */
  int lookupSteps() {
    if (capacity() <= 64) {
      return 0;
    }
    return capacity() <= 4096 ? 1 : 4;
  }

  /** The positions in use, removed entries included. */
  int size() {
    return size;
  }

  int liveEntries() {
    int live = 0;
    for (int i = 0; i < size; i++) {
      live += values[i] == null ? 0 : 1;
    }
    return live;
  }

  Object key(int position) {
    return keys[position];
  }

  Object value(int position) {
    return values[position];
  }

  void setValue(int position, Object value) {
    values[position] = value;
  }

  /** The position of a key, or -1. */
  int find(Object key) {
    if (stringPositions != null) {
      return positions(key).getOrDefault(indexKey(key), -1);
    }
    for (int i = 0; i < size; i++) {
      if (keys[i].equals(key)) {
        return i;
      }
    }
    return -1;
  }

  void add(Object key, Object value) {
    if (stringPositions != null) {
      positions(key).put(indexKey(key), size);
    }
    keys[size] = key;
    values[size++] = value;
  }

  /**
   * The hash codes of whole numbers hardly differ in their low bits, so these are mixed, 1 to 1.
   */
  private static Object indexKey(Object key) {
    if (key instanceof Double number) {
      long bits = Double.doubleToLongBits(number);
      return (bits ^ bits >>> 32) * 0x9E3779B97F4A7C15L;
    }
    return key;
  }

  private Map<Object, Integer> positions(Object key) {
    if (key instanceof String) {
      return stringPositions;
    }
    return key instanceof Double ? numberPositions : otherPositions;
  }
}
