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
  // so strings and numbers must not share one. Neither is ever iterated.
  private final Map<Object, Integer> stringPositions;
  private final Map<Object, Integer> otherPositions;

  private int size;

  HashPart(int capacity) {
    keys = new Object[capacity];
    values = new Object[capacity];
    stringPositions = capacity > LARGEST_WITHOUT_INDEX ? new HashMap<>() : null;
    otherPositions = capacity > LARGEST_WITHOUT_INDEX ? new HashMap<>() : null;
  }

  int capacity() {
    return keys.length;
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
      return positions(key).getOrDefault(key, -1);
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
      positions(key).put(key, size);
    }
    keys[size] = key;
    values[size++] = value;
  }

  private Map<Object, Integer> positions(Object key) {
    return key instanceof String ? stringPositions : otherPositions;
  }
}
