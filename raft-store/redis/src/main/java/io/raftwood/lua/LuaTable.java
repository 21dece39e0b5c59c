package io.raftwood.lua;

import java.util.Arrays;
import java.util.List;

/**
 * A table. All access here is raw. It is traversed in the order of its array, then of insertion.
 *
 * <p>The array is resized only when the hash part is full, to the largest power of two that would
 * be more than half used. Lua's rule is the same, so the length of a table with holes is mostly
 * Lua's too.
 */
public final class LuaTable {
  private static final int TABLE_BYTES = 96;
  private static final int ARRAY_SLOT_BYTES = 16;
  private static final int HASH_SLOT_BYTES = 64;
  private static final int MAX_ARRAY_BITS = 26;
  private static final Double ZERO = 0.0;

  private Object[] array = Values.NONE;
  private HashPart hash = HashPart.EMPTY;
  private LuaTable metatable;

  /** Null once the table is frozen. */
  private Budget budget;

  /** A key with its value. */
  public record Entry(Object key, Object value) {}

  public LuaTable(Budget budget) {
    this(budget, 0, 0);
  }

  public LuaTable(Budget budget, int arraySize, int hashSize) {
    this.budget = budget;
    budget.allocate(TABLE_BYTES);
    resizeArray(arraySize);
    hash = newHashPart(hashSize);
  }

  /** A sequence. Its slots are counted, the strings in them are not. */
  public static LuaTable of(Budget budget, List<?> values) {
    LuaTable table = new LuaTable(budget, values.size(), 0);
    values.toArray(table.array);
    return table;
  }

  /** Makes the table read-only, after which runs and threads may share it. */
  public LuaTable freeze() {
    budget = null;
    return this;
  }

  public LuaTable define(String name, HostFunction function) {
    put(name, function);
    return this;
  }

  public LuaTable metatable() {
    return metatable;
  }

  public void setMetatable(LuaTable metatable) {
    checkWritable();
    this.metatable = metatable;
  }

  public Object get(int index) {
    if (index >= 1 && index <= array.length) {
      return array[index - 1];
    }
    return hash.size() == 0 ? null : getFromHash((double) index);
  }

  public Object get(Object key) {
    int index = indexOf(key);
    return index >= 1 && index <= array.length ? array[index - 1] : getFromHash(key);
  }

  public void put(int index, Object value) {
    checkWritable();
    if (index >= 1 && index <= array.length) {
      array[index - 1] = value;
    } else {
      putInHash((double) index, value);
    }
  }

  public void put(Object key, Object value) {
    checkWritable();
    int index = indexOf(key);
    if (index >= 1 && index <= array.length) {
      array[index - 1] = value;
    } else {
      checkKey(key);
      putInHash(key, value);
    }
  }

  /** A border: an index with a value, or 0, whose successor has none. */
  public int length() {
    long present = 0;
    long absent = array.length;
    if (absent == 0 || array[array.length - 1] != null) {
      present = array.length;
      absent = present + 1;
      while (has(absent)) {
        present = absent;
        absent *= 2;
      }
    }
    while (absent - present > 1) {
      long middle = (present + absent) / 2;
      if (has(middle)) {
        present = middle;
      } else {
        absent = middle;
      }
    }
    return (int) present;
  }

  /** The entry after a key, the first one for null; null at the end. */
  public Entry next(Object key) {
    int start = key == null ? 0 : positionOf(key) + 1;
    int end = array.length + hash.size();
    int position = start;
    while (position < end && valueAt(position) == null) {
      position++;
    }
    if (budget != null) {
      budget.move(position - start);
    }
    if (position == end) {
      return null;
    }
    Object found =
        position < array.length ? (Object) (position + 1.0) : hash.key(position - array.length);
    return new Entry(found, valueAt(position));
  }

  /** A frozen table is shared by all runs, or holds only such tables and the globals. */
  void report(Census census) {
    if (budget == null) {
      return;
    }
    census.count(
        TABLE_BYTES
            + (long) array.length * ARRAY_SLOT_BYTES
            + (long) hash.capacity() * HASH_SLOT_BYTES);
    census.add(metatable);
    census.addAll(array);
    for (int i = 0; i < hash.size(); i++) {
      census.add(hash.key(i));
      census.add(hash.value(i));
    }
  }

  void checkWritable() {
    if (budget == null) {
      throw LuaError.here("Attempt to modify a readonly table");
    }
  }

  static void checkKey(Object key) {
    if (key == null) {
      throw LuaError.here("table index is nil");
    }
    if (key instanceof Double number && number.isNaN()) {
      throw LuaError.here("table index is NaN");
    }
  }

  /** Lets the array hold the items of a constructor, nil or not. */
  void growArray(int size) {
    if (size > array.length) {
      resize(size, hash.capacity());
    }
  }

  private boolean has(long index) {
    if (index > array.length + 1 && budget != null) {
      budget.step(1);
    }
    return index <= Integer.MAX_VALUE && get((int) index) != null;
  }

  private Object valueAt(int position) {
    return position < array.length ? array[position] : hash.value(position - array.length);
  }

  private int positionOf(Object key) {
    int index = indexOf(key);
    if (index >= 1 && index <= array.length) {
      return index - 1;
    }
    int position = find(key);
    if (position < 0) {
      throw LuaError.here("invalid key to 'next'");
    }
    return array.length + position;
  }

  /** The key as an int, or 0 if it is none. */
  private static int indexOf(Object key) {
    return key instanceof Double number && number.intValue() == number ? number.intValue() : 0;
  }

  private static Object normalized(Object key) {
    return key instanceof Double number && number == 0 ? ZERO : key;
  }

  private int find(Object key) {
    if (budget != null) {
      budget.step(hash.lookupSteps());
      budget.scan(key instanceof String text ? text.length() : 0);
    }
    return hash.find(normalized(key));
  }

  private Object getFromHash(Object key) {
    int position = find(key);
    return position < 0 ? null : hash.value(position);
  }

  private void putInHash(Object key, Object value) {
    int position = find(key);
    if (position >= 0) {
      hash.setValue(position, value);
    } else if (value != null && hash.size() < hash.capacity()) {
      hash.add(normalized(key), value);
    } else if (value != null) {
      rehash(key);
      put(key, value);
    }
  }

  /** Makes space for one more key. */
  private void rehash(Object newKey) {
    int live = hash.liveEntries();
    if (live < hash.size() && live <= hash.size() / 2) {
      resize(array.length, hash.capacity());
      return;
    }
    budget.move(array.length);
    int[] indexesByBits = new int[Integer.SIZE];
    int entries = live + 1;
    for (int i = 0; i < array.length; i++) {
      if (array[i] != null) {
        countIndex(i + 1, indexesByBits);
        entries++;
      }
    }
    for (int i = 0; i < hash.size(); i++) {
      countIndex(hash.value(i) == null ? 0 : indexOf(hash.key(i)), indexesByBits);
    }
    countIndex(indexOf(newKey), indexesByBits);
    // Without spare slots, removing and adding in turn would rehash each time.
    resizeFor(indexesByBits, entries, live < hash.size() ? live / 2 : 0);
  }

  private static void countIndex(int index, int[] indexesByBits) {
    if (index >= 1) {
      indexesByBits[Integer.SIZE - Integer.numberOfLeadingZeros(index - 1)]++;
    }
  }

  private void resizeFor(int[] indexesByBits, int entries, int spareSlots) {
    int arraySize = 0;
    int inArray = 0;
    int indexes = 0;
    for (int bits = 0; bits <= MAX_ARRAY_BITS; bits++) {
      indexes += indexesByBits[bits];
      if (indexes > (1 << bits) / 2) {
        arraySize = 1 << bits;
        inArray = indexes;
      }
    }
    resize(arraySize, entries - inArray + spareSlots);
  }

  private void resize(int arraySize, int hashSize) {
    Object[] oldArray = array;
    HashPart oldHash = hash;
    resizeArray(arraySize);
    hash = newHashPart(hashSize);
    for (int i = arraySize; i < oldArray.length; i++) {
      if (oldArray[i] != null) {
        hash.add(i + 1.0, oldArray[i]);
      }
    }
    for (int i = 0; i < oldHash.size(); i++) {
      if (oldHash.value(i) != null) {
        put(oldHash.key(i), oldHash.value(i));
      }
    }
  }

  private void resizeArray(int size) {
    if (size != array.length) {
      budget.allocate((long) size * ARRAY_SLOT_BYTES);
      array = Arrays.copyOf(array, size);
    }
  }

  private HashPart newHashPart(int entries) {
    if (entries == 0) {
      return HashPart.EMPTY;
    }
    int capacity = Integer.highestOneBit(2 * entries - 1);
    budget.allocate((long) capacity * HASH_SLOT_BYTES);
    return new HashPart(capacity);
  }
}
